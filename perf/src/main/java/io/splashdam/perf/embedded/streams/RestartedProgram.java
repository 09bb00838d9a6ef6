package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.perf.workload.Inputs;
import io.splashdam.perf.workload.LastCounts;
import io.splashdam.perf.workload.Workload;
import io.splashdam.shell.measure.ProcessFigures;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.processor.StateRestoreListener;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs a broker and an application that counts records by key in one process, which {@link RestartLoad} kills and
 * restarts.
 *
 * <pre>
 *   DIRECTORY first KEYS [broker:KEY=VALUE | app:KEY=VALUE]…   counts KEYS keys, prints "counted", waits to be killed
 *   DIRECTORY again KEYS …                                     sends a new key to every partition and an old key, prints the results
 *
 *   open | running | first | all EPOCH_MS · replay RECORDS REASON · rss BYTES
 * </pre>
 */
final class RestartedProgram {
    static final int PARTITIONS = TopicAccess.PARTITIONS;
    private static final String INPUT = "restart-in";
    private static final String OUTPUT = "restart-out";
    private static final byte[] VALUE = "v".getBytes(StandardCharsets.UTF_8);
    private static final long POLL_MS = 5;

    private final LocalClient client;
    private final KafkaStreams app;
    private final LastCounts counts = new LastCounts();

    private RestartedProgram(Splashdam splashdam, StreamsConfig config) {
        this.client = Broker.of(splashdam).client();
        this.app = new KafkaStreams(Workload.COUNT.topology(List.of(INPUT), OUTPUT), config, Embedded.on(splashdam));
        app.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long from, long to, String reason) {
                System.out.println("replay " + (to - from) + " " + reason);
            }
        });
        app.setStateListener((to, from) -> {
            if (to == KafkaStreams.State.PENDING_ERROR) {
                Runtime.getRuntime().halt(1);
            }
        });
    }

    /** Runs the program with the arguments described above. */
    public static void main(String[] args) throws InterruptedException {
        Path directory = Path.of(args[0]);
        Map<String, String> settings = new HashMap<>(settings(args, "app:"));
        settings.put("application.id", "perf-restart");
        settings.put("state.dir", directory.resolve("streams").toString());
        Splashdam splashdam = Splashdam.open(directory.resolve("data"), settings(args, "broker:"));
        splashdam.client().createTopicIfAbsent(INPUT, PARTITIONS, Map.of());
        splashdam.client().createTopicIfAbsent(OUTPUT, PARTITIONS, Map.of());
        print("open");
        var program = new RestartedProgram(splashdam, new StreamsConfig(settings));
        long keys = Long.parseLong(args[2]);
        if (args[1].equals("first")) {
            program.countKeys(keys);
        } else {
            program.countProbes();
        }
    }

    private static Map<String, String> settings(String[] args, String prefix) {
        Map<String, String> found = new HashMap<>();
        Arrays.stream(args)
                .filter(arg -> arg.startsWith(prefix))
                .map(arg -> arg.substring(prefix.length()).split("=", 2))
                .forEach(pair -> found.put(pair[0], pair[1]));
        return found;
    }

    private static void print(String what) {
        System.out.println(what + " " + System.currentTimeMillis());
    }

    private void countKeys(long keys) throws InterruptedException {
        try (var fill = new TopicFiller(client, INPUT)) {
            for (long i = 0; i < keys; i++) {
                fill.append(i, Inputs.key(i), VALUE);
            }
        }
        app.start();
        print("running");
        try (var reader = new EmbeddedTopicAccess(client).reader(OUTPUT)) {
            readCounts(reader, keys, keys);
        }
        print("counted");
        new CountDownLatch(1).await();
    }

    /** Sends a new key to each partition, whose count must be 1, and one old key, whose count must be 2. */
    private void countProbes() {
        try (var reader = new EmbeddedTopicAccess(client).readerAtEnd(OUTPUT)) {
            try (var fill = new TopicFiller(client, INPUT)) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    fill.append(0, probe(partition), VALUE);
                }
                fill.append(0, Inputs.key(0), VALUE);
            }
            app.setStateListener((to, from) -> {
                if (to == State.RUNNING) {
                    print("running");
                }
            });
            app.start();
            readCounts(reader, 1, PARTITIONS + 2);
            print("first");
            readCounts(reader, PARTITIONS + 2, PARTITIONS + 2);
            print("all");
        }
        System.out.println("rss " + ProcessFigures.ofThisProcess().residentBytes());
        Runtime.getRuntime().halt(0);
    }

    /** Reads the output until the last counts of all keys add up to at least {@code min}. */
    private void readCounts(TopicAccess.Reader reader, long min, long max) {
        while (counts.sum() < min) {
            reader.poll(
                    POLL_MS,
                    (key, value) -> counts.put(
                            LastCounts.hash(key, 0, key.length),
                            value == null ? 0 : ByteBuffer.wrap(value).getLong()));
        }
        if (counts.sum() > max) {
            throw new IllegalStateException("Expected counts that add up to " + max + ", but found " + counts.sum());
        }
    }

    private static byte[] probe(int partition) {
        for (int i = 0; ; i++) {
            byte[] key = ("probe-" + i).getBytes(StandardCharsets.UTF_8);
            if (PartitionHash.partition(key, 0, key.length, PARTITIONS) == partition) {
                return key;
            }
        }
    }
}
