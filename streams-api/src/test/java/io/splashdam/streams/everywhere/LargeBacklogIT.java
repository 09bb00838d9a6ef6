package io.splashdam.streams.everywhere;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two instances with small heaps count a large backlog in windows. One is ten times slower, and is down for a while.
 * Its session outlasts that, so the records of the other one wait for it.
 *
 * <p>The options are {@code -Dbacklog.outage.seconds} and {@code -Dbacklog.records}.
 */
@Tag("soak")
class LargeBacklogIT {
    private static final int RECORDS = Integer.getInteger("backlog.records", Soak.size(20_000_000, 1_000_000));
    private static final int OUTAGE_S = Integer.getInteger("backlog.outage.seconds", Soak.size(60, 10));
    private static final int PARTITIONS = 4;
    private static final int PRODUCTS = 997;
    private static final int BATCH_RECORDS = 1_000;
    private static final long FAST_NS = 3_000;
    private static final long SLOW_NS = 10 * FAST_NS;
    private static final long START_MS = 1_700_000_000_000L;
    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(2);
    private static final String UNDER_WAY = "has read a twentieth of the input";

    private final List<Process> instances = new ArrayList<>();
    private final Map<String, Long> expected = new HashMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path temp;

    @AfterEach
    void killInstances() {
        instances.forEach(each -> each.destroyForcibly().onExit().join());
    }

    @Test
    void countsAreExactWithinTheHeap() throws Exception {
        // The delay lets both instances join the first generation.
        try (Splashdam broker =
                Splashdam.open(temp.resolve("broker"), Map.of("group.initial.rebalance.delay.ms", "5000"))) {
            String bootstrap = broker.listen(0);
            writeBacklog(broker);
            long beginNs = System.nanoTime();
            Process fast = start("fast", bootstrap, FAST_NS);
            Process slow = start("slow", bootstrap, SLOW_NS);
            // On two cores, the slow instance gets a quarter of one while the other instance and the compilers run.
            await().atMost(PROGRESS_TIMEOUT.multipliedBy(5))
                    .untilAsserted(
                            () -> assertThat(temp.resolve("slow.log")).content().contains(UNDER_WAY));

            slow.destroyForcibly().waitFor();
            instances.remove(slow);
            assertThat(fast.waitFor(OUTAGE_S, TimeUnit.SECONDS))
                    .as("has exited; see %s", temp)
                    .isFalse();
            start("slow", bootstrap, SLOW_NS);

            assertThat(awaitCounts(bootstrap).equals(expected))
                    .as("each count is exact")
                    .isTrue();
            System.out.printf("%,d records in %d s%n", RECORDS, (System.nanoTime() - beginNs) / 1_000_000_000);
        }
    }

    /** Writes one record for each millisecond, to the partitions in turns. */
    private void writeBacklog(Splashdam broker) {
        broker.client().createTopic("orders", PARTITIONS, Map.of("retention.ms", "-1"));
        broker.client().createTopic("counts", 1, Map.of("retention.ms", "-1"));
        for (int from = 0; from < RECORDS; from += PARTITIONS * BATCH_RECORDS) {
            int to = Math.min(RECORDS, from + PARTITIONS * BATCH_RECORDS);
            for (int partition = 0; partition < Math.min(PARTITIONS, to - from); partition++) {
                BatchBuilder batch = new BatchBuilder(1 << 20);
                batch.begin(ByteBuffer.allocate(1 << 16));
                for (int i = from + partition; i < to; i += PARTITIONS) {
                    String product = "product-" + i % PRODUCTS;
                    batch.append(START_MS + i, null, product.getBytes(UTF_8));
                    expected.merge(key(product, START_MS + i), 1L, Long::sum);
                }
                Broker.of(broker).client().append("orders", partition, batch.build());
            }
        }
    }

    private static String key(String product, long timeMs) {
        return product + "@" + timeMs / WINDOW.toMillis();
    }

    private Process start(String name, String bootstrap, long recordNs) throws IOException {
        Process process = new ProcessBuilder(JavaCommand.of(
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=4",
                        "-Dlogback.configurationFile=logback-test.xml",
                        "-Dbacklog.records=" + RECORDS,
                        "-Dbacklog.outage.seconds=" + OUTAGE_S,
                        Instance.class,
                        bootstrap,
                        temp.resolve(name),
                        recordNs))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        temp.resolve(name + ".log").toFile()))
                .start();
        instances.add(process);
        return process;
    }

    /** Returns the latest counts as soon as they add up to the input. */
    private Map<String, Long> awaitCounts(String bootstrap) {
        Map<String, Long> counts = new HashMap<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new LongDeserializer())) {
            consumer.assign(List.of(new TopicPartition("counts", 0)));
            for (long sum = 0; sum < RECORDS; ) {
                var polled = consumer.poll(PROGRESS_TIMEOUT);
                assertThat(instances).as("the instances run; see %s", temp).allMatch(Process::isAlive);
                // A poll returns at once, and without records, if it has only passed a transaction marker.
                assertThat(polled.nextOffsets().isEmpty())
                        .as("the counts have stopped at %,d of %,d; see %s", sum, RECORDS, temp)
                        .isFalse();
                for (var record : polled) {
                    sum += record.value() - counts.getOrDefault(record.key(), 0L);
                    counts.put(record.key(), record.value());
                }
            }
        }
        return counts;
    }

    /** Runs an instance. The arguments are the brokers, the state directory, and the nanoseconds for each record. */
    static final class Instance {
        private Instance() {}

        public static void main(String[] arguments) throws InterruptedException {
            long recordNs = Long.parseLong(arguments[2]);
            AtomicLong read = new AtomicLong();
            Serde<String> text = Serdes.String();
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("orders", Consumed.with(text, text))
                    .peek((key, product) -> {
                        for (long endNs = System.nanoTime() + recordNs; System.nanoTime() < endNs; ) {
                            Thread.onSpinWait();
                        }
                        if (read.incrementAndGet() == RECORDS / 20) {
                            System.out.println(UNDER_WAY);
                        }
                    })
                    .groupBy((key, product) -> product, Grouped.with(text, text))
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW))
                    .count()
                    .toStream(
                            (window, count) -> key(window.key(), window.window().start()))
                    .to("counts", Produced.with(text, Serdes.Long()));
            StreamsConfig config = StreamsConfig.of("large")
                    .with("bootstrap.servers", arguments[0])
                    .with("state.dir", arguments[1])
                    .with("session.timeout.ms", (OUTAGE_S + 30) * 1_000);
            try (KafkaStreams app = new KafkaStreams(builder.build(), config)) {
                app.start();
                app.awaitTermination();
            }
        }
    }
}
