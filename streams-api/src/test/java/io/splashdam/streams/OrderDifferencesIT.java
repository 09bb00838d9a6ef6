package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Shows both results for each difference of {@code processing.order=time} that docs/reference/compatibility.md lists. A row names
 * a method of {@link OrderExamples}. The input {@code a:k:10} is a record of the topic a with the key k, whose timestamp
 * and value are 10. A semicolon restarts the application.
 */
@ParameterizedClass(name = "{0}")
@CsvSource(delimiter = '|', textBlock = """
        # example         | input                                     | Kafka Streams | arrival       | time
        waiting           | a:k:10 b:k:20                             | 20 10         | 20 10         | 10 20
        equalTimes        | b:k:5 b:k:10 a:k:10                       | 10+5          | 10+10         | 10+10
        offsets           | a:k:10 a:k:30 b:k:20                      | ''            | ''            | falls
        header            | a:k:10                                    | ''            | ''            | splashdam.position
        partitionTime     | a:k:10 b:k:20                             | 1 2           | 1 2           | 1 1
        updates           | a:k:10 a:k:20 a:k:30                      | 3             | 3             | 1 2 3
        initialValue      | a:k:10 a:x:20                             | 1 1           | 1 1           | 1 2
        expiredSession    | a:k:10 a:x:25 a:k:18                      | 10+18         | 10+18         | ''
        sessionAtItsLimit | a:k:10 a:x:20 a:k:20                      | ''            | ''            | 10+20
        suppressedAtLimit | a:k:10 a:k:10 a:x:11                      | 10 10+10 11   | 10 10+10 11   | 10+10
        joinAtItsLimit    | a:k:10 a:x:30 b:y:30 b:k:20               | ''            | ''            | 10+20
        unmatched         | a:k:10 a:k:15 a:k:18 a:k:21 a:k:26        | 10+null       | 10+null       | 10+null 15+null
        unmatched         | a:x:10 a:k:15 a:x:18 a:x:21 b:y:26 b:k:16 | 10+null 15+16 | 10+null 15+16 | 10+null 15+null 15+16
        unmatched         | b:k:10 b:x:50 a:y:51 a:k:10               | 10+null       | 10+null       | ''
        grace             | a:x:21 a:k:10 b:y:22 b:k:15               | 10+null 10+15 | 10+null 10+15 | 10+15
        localExchange     | a:k:10                                    | beside behind | beside behind | behind beside
        punctuation       | a:k:10; a:k:10                            | 10 10         | 10 10         | 10
        future            | a:k:10 a:k:9000000000000 a:k:12           | ''            | ''            | 10+12
        """)
class OrderDifferencesIT {
    private final String example;
    private final String input;
    private final String ofKafkaStreams;
    private final String ofArrival;
    private final String ofTime;
    private final Rig rig;
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final AtomicInteger arrived = new AtomicInteger();

    OrderDifferencesIT(
            String example, String input, String ofKafkaStreams, String ofArrival, String ofTime, @TempDir Path temp) {
        this.example = example;
        this.input = input;
        this.ofKafkaStreams = ofKafkaStreams;
        this.ofArrival = ofArrival;
        this.ofTime = ofTime;
        rig = new Rig(
                temp,
                Map.of(
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "log.message.timestamp.after.max.ms",
                        "" + Long.MAX_VALUE));
        rig.create("a", "b", "own");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void orderOfTimeGivesTheListedResult() throws Exception {
        assertThat(runWithOrder("time")).isEqualTo(ofTime);
    }

    @Test
    void orderOfArrivalGivesTheListedResult() throws Exception {
        assertThat(runWithOrder("arrival")).isEqualTo(ofArrival);
    }

    @Test
    @Tag("soak")
    void kafkaStreamsGivesTheListedResult() throws Exception {
        ApacheLoader apache = new ApacheLoader(OrderExamples.class);
        Properties settings = rig.settings(
                "bootstrap.servers",
                rig.bootstrap(),
                "commit.interval.ms",
                60_000,
                "group.instance.id",
                "only",
                org.apache.kafka.streams.StreamsConfig.InternalConfig
                        .EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX,
                0L);

        String found = run(() -> {
            var app = new org.apache.kafka.streams.KafkaStreams(apache.topology(example, seen, arrived), settings);
            app.start();
            return app;
        });

        assertThat(found).isEqualTo(ofKafkaStreams);
    }

    private String runWithOrder(String order) throws Exception {
        // A commit among the records would flush the caches.
        Properties settings = rig.settings(
                "processing.order",
                order,
                "late.records.wait.ms",
                0,
                "exchange",
                example.equals("localExchange") ? "local" : "packed",
                "commit.interval.ms",
                5_000,
                "commit.idle.interval.ms",
                10);
        settings.keySet().removeAll(Set.of("fetch.max.wait.ms", "retry.backoff.ms"));
        return run(() -> rig.start(Rig.Mode.EMBEDDED, OrderExamples.topology(example, seen, arrived), settings));
    }

    private String run(Callable<AutoCloseable> start) throws Exception {
        for (String backlog : input.split("; ", -1)) {
            String[] records = backlog.split(" ", -1);
            for (String record : records) {
                String[] fields = record.split(":", -1);
                rig.lines.writeByKey(fields[0], fields[1], fields[2], Long.parseLong(fields[2]));
            }
            arrived.set(0);
            try (AutoCloseable app = start.call()) {
                Rig.eventually(() -> assertThat(arrived).hasValue(records.length));
            }
        }
        if (example.equals("header")) {
            readHeaders();
        }
        return String.join(" ", seen);
    }

    private void readHeaders() {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", rig.bootstrap(), "auto.offset.reset", "earliest", "fetch.max.wait.ms", 20);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("own", 0)));
            consumer.poll(Rig.TIMEOUT).iterator().next().headers().forEach(header -> seen.add(header.key()));
        }
    }
}
