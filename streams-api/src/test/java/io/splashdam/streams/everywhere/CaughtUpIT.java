package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CaughtUpIT {
    @TempDir
    Path temp;

    /**
     * Both commits may already be acknowledged at the time of the check, although neither is visible to readers yet.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForEachTransactionThatHasWritten(boolean isOverTcp) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp)) {
            String bootstrap = splashdam.listen(0);
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            LogClient logClient = isOverTcp
                    ? KafkaCluster.at(bootstrap, Map.of())
                    : Embedded.on(splashdam).unwrap(LogClient.class);
            logClient.retain();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
                    KafkaProducer<String, String> first = writing(bootstrap, "first");
                    KafkaProducer<String, String> second = writing(bootstrap, "second")) {
                EndOffsetCheck asked = new EndOffsetCheck("group", List.of("in"), logClient);
                assertThat(asked.isCommitted()).isFalse();

                first.commitTransaction();
                commitAll(admin, splashdam, 1);
                assertThat(asked.isCommitted()).as("the second is open").isFalse();

                second.commitTransaction();
                commitAll(admin, splashdam, 4);
                assertThat(asked.isCommitted()).isTrue();
            } finally {
                logClient.close();
            }
        }
    }

    private static KafkaProducer<String, String> writing(String bootstrap, String transactionalId) throws Exception {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "transactional.id", transactionalId),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("in", transactionalId)).get();
        return producer;
    }

    /** The group reads all visible records, and eventually reaches {@code end}. */
    private static void commitAll(Admin admin, Splashdam splashdam, long end) throws Exception {
        await().until(() -> splashdam.client().endOffset("in", 0) == end);
        admin.alterConsumerGroupOffsets("group", Map.of(new TopicPartition("in", 0), new OffsetAndMetadata(end)))
                .all()
                .get();
    }
}
