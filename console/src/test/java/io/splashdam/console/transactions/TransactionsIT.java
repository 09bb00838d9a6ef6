package io.splashdam.console.transactions;

import static io.splashdam.broker.access.SecurityFixtures.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.transaction.AbortRequest;
import io.splashdam.broker.coordinator.transaction.Transaction;
import io.splashdam.console.Api;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionsIT {
    private static final String ABORT = "transactions/abort";

    private final Splashdam splashdam = Splashdam.inMemory(SecurityFixtures.brokerSettings());
    private final Api root = new Api(splashdam.console(0)).as("root", PASSWORD);
    private KafkaProducer<String, String> producer;

    @BeforeEach
    void connect() {
        List.of("root", "ann").forEach(user -> SecurityFixtures.addUser(Broker.of(splashdam), user));
        splashdam.client().createTopic("orders", 1, Map.of());
        Broker.of(splashdam)
                .client()
                .groupOffsets()
                .commit("billing", Map.of(new TopicPartition("orders", 0), 0L))
                .join();
        Map<String, Object> settings = SecurityFixtures.clientSettings(splashdam.listen(0), "root");
        settings.putAll(Map.of("transactional.id", "import", "retry.backoff.ms", 5));
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
    }

    @AfterEach
    void close() {
        producer.close(Duration.ZERO);
        splashdam.close();
    }

    @Test
    void anAbortDoesNotHitALaterTransaction() throws Exception {
        AbortRequest seen = begin();
        producer.commitTransaction();
        root.post(ABORT, seen).error(409);
        AbortRequest later = begin();

        root.post(ABORT, seen).error(409);
        root.post(ABORT, new AbortRequest("import", later.producerId(), later.epoch(), later.startMs() - 1))
                .error(409);
        root.post(ABORT, Map.of("transactionalId", "import")).error(400);

        producer.commitTransaction();
    }

    @Test
    void anAbortRequiresWriteAndPreventsTheCommit() throws Exception {
        AbortRequest seen = begin();
        Api ann = root.as("ann", PASSWORD);
        assertThat(root.get("transactions").body()).contains("orders", "billing", "\"heldOffsets\":1,");
        assertThat(ann.get("transactions").body()).doesNotContain("import");
        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW ann DESCRIBE TRANSACTIONAL_ID import");
        assertThat(ann.get("transactions").body()).contains("import").doesNotContain("orders", "billing");
        ann.post(ABORT, seen).error(403);

        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW ann WRITE TRANSACTIONAL_ID import");
        ann.post(ABORT, seen).json();

        await().until(() -> splashdam.client().endOffset("orders", 0) == 2);
        assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
    }

    private AbortRequest begin() throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", "a")).get();
        Transaction open = Broker.of(splashdam)
                .transactions()
                .describe("import")
                .toCompletableFuture()
                .get()
                .transaction();
        return new AbortRequest("import", open.producerId(), open.epoch(), open.startMs());
    }
}
