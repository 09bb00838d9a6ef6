package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.perf.workload.Inputs.InputReceiver;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Lets new applications with the default settings process one backlog on a broker in this process. Each topic has one
 * partition. The output is read after the measured part of a run. Owned by one thread.
 */
public final class BacklogRuns implements AutoCloseable {
    private static final long POLL_NS = 10_000_000;
    private static final Duration MAX_TIME = Duration.ofMinutes(30);

    private final Splashdam splashdam;
    private final EmbeddedTopicAccess topics;
    private final Path stateDirectory;

    /** Begins the names of the applications and their threads, so that a profile shows to which input they belong. */
    private final String prefix;

    private final List<String> inputs;
    private int runs;

    /** Opens the broker, and fills its input topics. */
    public BacklogRuns(Path directory, int inputCount, Consumer<InputReceiver> generator) {
        this.splashdam = Splashdam.open(directory.resolve("data"), Map.of());
        this.topics = new EmbeddedTopicAccess(Broker.of(splashdam).client(), 1);
        this.stateDirectory = directory.resolve("state");
        this.prefix = directory.getFileName() + "-";
        this.inputs =
                IntStream.range(0, inputCount).mapToObj(index -> "in-" + index).toList();
        inputs.forEach(topics::create);
        try (TopicAccess.Writer writer = topics.writer(inputs, true)) {
            generator.accept(writer);
        }
    }

    /**
     * Runs an application until it has committed all of its input, and passes on its output.
     *
     * @param topologies builds the topology for the names of the inputs and the output
     * @param onRunning is called by the stream thread before the first record
     * @param onCommitted is called after the last commit, before the application is closed
     */
    public void run(
            BiFunction<List<String>, String, Topology> topologies,
            Runnable onRunning,
            Runnable onCommitted,
            TopicAccess.Receiver results)
            throws LoadFailure {
        String id = prefix + ++runs;
        String output = id + "-out";
        topics.create(output);
        Topology topology = topologies.apply(inputs, output);
        var settings = new StreamsConfig(Map.of("application.id", id, "state.dir", stateDirectory.toString()));
        var app = new KafkaStreams(topology, settings, Embedded.on(splashdam));
        try (app) {
            var isRunning = new AtomicBoolean();
            app.setStateListener((state, previous) -> {
                if (state == State.RUNNING && !isRunning.get()) {
                    onRunning.run();
                    isRunning.set(true);
                }
            });
            app.start();
            awaitCommitted(app, id, committedInputs(topology), isRunning);
            onCommitted.run();
        }
        app.cleanUp();
        try (TopicAccess.Reader reader = topics.reader(output)) {
            while (!reader.isAtEnd()) {
                reader.poll(0, results);
            }
        }
        topics.deleteAll(id + "-");
    }

    /** A global table commits no offsets. */
    private List<String> committedInputs(Topology topology) {
        boolean hasGlobalTable = !topology.describe().globalStores().isEmpty();
        return hasGlobalTable ? inputs.subList(0, 1) : inputs;
    }

    private void awaitCommitted(KafkaStreams app, String id, List<String> read, AtomicBoolean isRunning)
            throws LoadFailure {
        long startNs = System.nanoTime();
        while (!isRunning.get() || !topics.hasCommittedAll(id, read)) {
            if (app.failure() != null) {
                throw new LoadFailure("the application has failed: " + app.failure(), app.failure());
            }
            if (Thread.currentThread().isInterrupted() || System.nanoTime() - startNs > MAX_TIME.toNanos()) {
                throw new LoadFailure("the application has not processed its input", null);
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    @Override
    public void close() {
        splashdam.close();
    }
}
