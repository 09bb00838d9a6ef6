package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses the request or the response that ends a transaction. The application must find out which, and count each record
 * once.
 */
class UnknownOutcomeIT {
    @TempDir
    Path temp;

    private static Topology count() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("visits", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("pages", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    @Test
    void aCommitWhoseAnswerIsLostHasTakenPlace() throws Exception {
        lose(LossyProxy.Loss.RESPONSE);
    }

    @Test
    @Tag("soak")
    void aCommitThatIsLostItselfIsDoneAgain() throws Exception {
        lose(LossyProxy.Loss.REQUEST);
    }

    private Splashdam open(LossyProxy proxy) throws Exception {
        Splashdam splashdam = Splashdam.open(
                temp.resolve("data"),
                Map.of(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "advertised.listeners",
                        "PLAINTEXT://127.0.0.1:" + proxy.port()));
        String listener = splashdam.listen(0);
        proxy.leadTo(Integer.parseInt(listener.substring(listener.lastIndexOf(':') + 1)));
        // The first requests of a JVM load many classes. That must not count against the short timeout of the
        // application.
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + proxy.port()))) {
            admin.createTopics(List.of(new NewTopic("visits", 1, (short) 1), new NewTopic("pages", 1, (short) 1)))
                    .all()
                    .get();
        }
        return splashdam;
    }

    private StreamsConfig config() {
        return StreamsConfig.of("visits-app")
                .with("state.dir", temp.resolve("state"))
                .with("statestore.cache.max.bytes", 0)
                .with("commit.interval.ms", 20);
    }

    private void lose(LossyProxy.Loss loss) throws Exception {
        try (LossyProxy proxy = new LossyProxy();
                Splashdam splashdam = open(proxy)) {
            String bootstrap = "127.0.0.1:" + proxy.port();
            try (KafkaStreams app = new KafkaStreams(
                    count(), config(), KafkaCluster.at(bootstrap, Map.of("cluster.timeout.ms", 3000)))) {
                app.start();
                visit(bootstrap, 10);
                awaitCount(app, 10);
                proxy.lose(loss);
                visit(bootstrap, 10);
                await().atMost(Duration.ofSeconds(20)).until(() -> proxy.lost() > 0);
                awaitCount(app, 20);
                visit(bootstrap, 10);
                // A query also sees the records that were processed while the lost commit was pending.
                assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
                awaitCount(app, 30);
                await().until(() -> app.state() == State.RUNNING);
            }
            assertThat(pages(bootstrap))
                    .isEqualTo(LongStream.rangeClosed(1, 30).boxed().toList());
        }
    }

    /** The offsets of this commit do not change, so they do not show whether it succeeded. */
    @Test
    @Tag("soak")
    void aLostCommitOfWhatNoRecordHasCausedIsDoneAgain() throws Exception {
        try (LossyProxy proxy = new LossyProxy();
                Splashdam splashdam = open(proxy)) {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("visits", Consumed.with(Serdes.String(), Serdes.String()))
                    .delayUntil((page, visit) -> Instant.now().plusSeconds(1))
                    .peek((page, visit) -> {
                        if (isFirst.getAndSet(false)) {
                            proxy.lose(LossyProxy.Loss.REQUEST);
                        }
                    })
                    .mapValues(visit -> 1L)
                    .to("pages", Produced.with(Serdes.String(), Serdes.Long()));
            String bootstrap = "127.0.0.1:" + proxy.port();
            KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of("cluster.timeout.ms", 3000));
            try (KafkaStreams app = new KafkaStreams(builder.build(), config(), cluster)) {
                app.start();
                visit(bootstrap, 1);
                await().atMost(Duration.ofSeconds(20)).until(() -> proxy.lost() > 0);
                await().atMost(Duration.ofSeconds(20))
                        .until(() -> pages(bootstrap).size() == 1);
            }
        }
    }

    private static void visit(String bootstrap, int times) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "enable.idempotence", false),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < times; i++) {
                producer.send(new ProducerRecord<>("visits", "page", "x"));
            }
        }
    }

    private static void awaitCount(KafkaStreams app, long expected) {
        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .until(() -> app.<String, Long>store("counts").get("page").equals(expected));
    }

    private static List<Long> pages(String bootstrap) {
        TopicPartition partition = new TopicPartition("pages", 0);
        List<Long> pages = new ArrayList<>();
        try (KafkaConsumer<String, Long> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed"),
                new StringDeserializer(),
                new LongDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> pages.add(record.value()));
            }
        }
        return pages;
    }
}
