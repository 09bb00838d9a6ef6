package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.perf.topology.TopologyHost;
import io.splashdam.perf.workload.Job;
import io.splashdam.shell.measure.Footprint;
import io.splashdam.shell.measure.ProcessFigures;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs a broker and applications in this process. Owned by one thread. */
public final class EmbeddedEngine implements AutoCloseable {
    private static final long STATE_POLL_NS = 1_000_000;

    private final Splashdam splashdam;
    private final Path stateDirectory;
    private double lastStateMb;

    /** Opens the broker. */
    public EmbeddedEngine(Path directory, Map<String, String> brokerSettings) {
        this.splashdam = Splashdam.open(directory, brokerSettings);
        this.stateDirectory = directory.resolve("streams");
    }

    /** Returns the topics of the broker. */
    public TopicAccess topics() {
        return new EmbeddedTopicAccess(Broker.of(splashdam).client());
    }

    /** Returns the connection for a pipeline. */
    public LogConnection connection() {
        return Embedded.on(splashdam);
    }

    /** Returns a host whose resource usage is that of this process, including the broker and the driver. */
    public TopologyHost newHost(Map<String, String> applicationSettings) {
        return new Host(applicationSettings);
    }

    /** Returns the size of the stores on disk, in 10⁶ bytes, that the last application had before it was stopped. */
    double lastStateMb() {
        return lastStateMb;
    }

    @Override
    public void close() {
        splashdam.close();
    }

    private final class Host implements TopologyHost {
        private final Map<String, String> settings;
        private @Nullable KafkaStreams app;
        private volatile OptionalLong runningSinceNs = OptionalLong.empty();

        Host(Map<String, String> settings) {
            this.settings = new HashMap<>(settings);
            this.settings.put("state.dir", stateDirectory.toString());
        }

        @Override
        public void start(Job job, String applicationId, List<String> inputs, String output) throws LoadFailure {
            settings.put("application.id", applicationId);
            runningSinceNs = OptionalLong.empty();
            try {
                app = new KafkaStreams(
                        job.topology(inputs, output), new StreamsConfig(settings), Embedded.on(splashdam));
            } catch (RuntimeException e) {
                throw new LoadFailure(String.valueOf(e.getMessage()), e);
            }
            app.setStateListener((state, previous) -> {
                if (state == State.RUNNING && runningSinceNs.isEmpty()) {
                    runningSinceNs = OptionalLong.of(System.nanoTime());
                }
            });
            app.start();
            // The driver reads the CPU time next, and would notice the change of the state too late.
            while (app.state() == State.REBALANCING && runningSinceNs.isEmpty()) {
                LockSupport.parkNanos(STATE_POLL_NS);
            }
        }

        @Override
        public OptionalLong runningSinceNs() throws LoadFailure {
            Throwable failure = app == null ? null : app.failure();
            if (failure != null) {
                throw new LoadFailure("the application has failed: " + failure, failure);
            }
            return runningSinceNs;
        }

        @Override
        public ProcessFigures usage() {
            return ProcessFigures.ofThisProcess();
        }

        @Override
        public void stop() {
            lastStateMb = Footprint.diskMb(stateDirectory.resolve(settings.get("application.id")));
            close();
        }

        @Override
        public void close() {
            if (app != null) {
                app.close();
                app.cleanUp();
                app = null;
            }
        }
    }
}
