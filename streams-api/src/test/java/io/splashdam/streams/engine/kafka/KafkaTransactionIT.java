package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaTransactionIT {
    /**
     * The group already has these offsets, so they do not prove that the commit succeeded. To assume this would lose
     * the records that a punctuation has written.
     */
    @Test
    void aCommitIsNotFoundInOffsetsThatHaveNotMoved() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            String bootstrap = splashdam.listen(0);
            KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());
            MockProducer<byte[], byte[]> producer =
                    new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
            producer.commitTransactionException = new TimeoutException("no answer");
            KafkaTransaction transaction = new KafkaTransaction(
                    cluster,
                    ClientSettings.of(bootstrap, Map.of()),
                    "app",
                    "app-1",
                    KafkaTransaction.Owner.MEMBER,
                    () -> producer,
                    () -> new ConsumerGroupMetadata("app"));
            transaction.open();
            transaction.unchangedOffsets(Map.of(new TopicPartition("in", 0), 7L));
            assertThatThrownBy(transaction::commit).isInstanceOf(CommitFailure.class);
            transaction.abort();
            transaction.close();
            assertThat(producer.closed()).isTrue();
            cluster.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"'', producer, GZIP", "none, producer, NONE", "lz4, producer, LZ4", "'', uncompressed, NONE"})
    void aSourceUsesGzipUnlessTheUserHasChosen(String ofProducer, String ofTopic, Compression expected) {
        try (Splashdam splashdam = Splashdam.inMemory();
                KafkaCluster cluster = KafkaCluster.at(
                        splashdam.listen(0),
                        ofProducer.isEmpty() ? Map.of() : Map.of("producer.compression.type", ofProducer))) {
            cluster.createTopicIfAbsent("in", 1, Map.of("compression.type", ofTopic));

            copy(cluster, new byte[1_000]);

            try (LocalReader reader = Broker.of(splashdam).client().reader("in", 0, 0)) {
                ByteBuffer batches = reader.poll(1 << 20, 10_000);
                assertThat(new BatchView().wrap(batches, batches.position()).compressionId())
                        .isEqualTo(expected.id());
            }
        }
    }

    @Test
    void aRecordThatOnlyFitsWithoutCompressionIsWrittenByTheNextAttempt() {
        try (Splashdam splashdam = Splashdam.inMemory();
                KafkaCluster cluster = KafkaCluster.at(splashdam.listen(0), Map.of())) {
            cluster.createTopicIfAbsent("in", 1, Map.of("max.message.bytes", "5075"));
            byte[] noise = new byte[5_000];
            new Random(1).nextBytes(noise);

            assertThatThrownBy(() -> copy(cluster, noise)).isInstanceOf(CommitFailure.class);

            assertThat(copy(cluster, noise)).containsOnlyKeys(new TopicPartition("in", 0));
        }
    }

    @Test
    void anEmptyChangelogNeedsNoConsumer() {
        try (Splashdam splashdam = Splashdam.inMemory();
                KafkaCluster cluster =
                        KafkaCluster.at(splashdam.listen(0), Map.of("restore.consumer.fetch.min.bytes", "invalid"))) {
            cluster.createTopicIfAbsent("in", 1, Map.of());

            assertThat(CompactedTopic.read(cluster, "in", 0)).isEmpty();
        }
    }

    private static Map<TopicPartition, Long> copy(KafkaCluster cluster, byte[] value) {
        try (OutputTransaction transaction = cluster.transaction("app", "source")) {
            transaction.preferCompression("in");
            transaction.open();
            Row row = Row.reusable().wrap(null, value, 1, List.of());
            assertThat(transaction.topic("in").refusal(row)).isNull();
            transaction.topic("in").append(0, row);
            return transaction.commit();
        }
    }
}
