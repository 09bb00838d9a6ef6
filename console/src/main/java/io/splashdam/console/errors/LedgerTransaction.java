package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalTransactionalProducer;
import io.splashdam.console.messages.NewRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes replayed records together with their entries in the {@link Ledger}. All nodes use the same transactional id. The
 * beginning of a transaction therefore ends the previous one, and only the newest can commit.
 */
interface LedgerTransaction extends AutoCloseable {
    static LedgerTransaction open(LocalClient client) {
        if (!client.cluster().isCluster()) {
            return new OnSingleNode(client);
        }
        Map<String, Object> connection = new HashMap<>(client.clientSettings());
        connection.put("bootstrap.servers", client.bootstrapServers());
        return new InCluster(connection, Ledger.TOPIC);
    }

    /** Returns the offset of the ledger below which all earlier transactions are. */
    long begin();

    void append(String topic, int partition, NewRecord record);

    void commit();

    @Override
    void close();

    /** Needs no Kafka listener. */
    final class OnSingleNode implements LedgerTransaction {
        private final LocalClient client;
        private final LocalTransactionalProducer producer;

        OnSingleNode(LocalClient client) {
            this.client = client;
            producer = client.transactional(Ledger.TOPIC);
        }

        @Override
        public long begin() {
            producer.begin();
            return client.highWatermark(Ledger.TOPIC, 0);
        }

        @Override
        public void append(String topic, int partition, NewRecord record) {
            producer.append(topic, partition, record.toBatch());
        }

        @Override
        public void commit() {
            producer.commit().join();
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    /** Uses Kafka's producer. Its transactional id is the name of the ledger. */
    final class InCluster implements LedgerTransaction {
        private static final int TIMEOUT_MS = 10_000;
        private static final int MAX_REQUEST_BYTES = 32 << 20;

        private final KafkaProducer<byte[], byte[]> producer;

        private final String ledger;

        InCluster(Map<String, Object> connection, String ledger) {
            this.ledger = ledger;
            Map<String, Object> settings = new HashMap<>(connection);
            settings.put("client.id", "splashdam-console");
            settings.put("transactional.id", ledger);
            settings.put("enable.metrics.push", false);
            settings.put("max.request.size", MAX_REQUEST_BYTES);
            settings.put("request.timeout.ms", TIMEOUT_MS / 2);
            List.of("max.block.ms", "delivery.timeout.ms", "transaction.timeout.ms")
                    .forEach(name -> settings.put(name, TIMEOUT_MS));
            producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        }

        /** Only a write finds the end with certainty, because a former leader may still respond to reads. */
        @Override
        public long begin() {
            producer.initTransactions();
            producer.beginTransaction();
            try {
                return producer.send(new ProducerRecord<>(ledger, 0, "begin".getBytes(UTF_8), null))
                        .get()
                        .offset();
            } catch (ExecutionException e) {
                throw new KafkaException(e.getCause());
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        }

        @Override
        public void append(String topic, int partition, NewRecord record) {
            var sent = new ProducerRecord<>(topic, partition, record.timestampMs(), record.key(), record.value());
            record.headers().forEach(header -> sent.headers().add(header.key(), header.value()));
            // The commit reports a failure.
            var _ = producer.send(sent);
        }

        @Override
        public void commit() {
            producer.commitTransaction();
        }

        /** Aborts the transaction if it is still open. */
        @Override
        public void close() {
            producer.close(Duration.ofMillis(TIMEOUT_MS));
        }
    }
}
