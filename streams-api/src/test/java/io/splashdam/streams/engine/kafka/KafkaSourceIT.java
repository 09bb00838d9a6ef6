package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.WakeupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaSourceIT {
    private static final TopicPartition IN = new TopicPartition("in", 0);

    @TempDir
    Path temp;

    /** Otherwise stream time could advance without these records, and they would be late. */
    @Test
    void aPartitionThatIsHeldIsNotAtItsEndWhenSomethingHasCome() {
        try (Splashdam splashdam = Splashdam.open(temp)) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            KafkaCluster cluster = KafkaCluster.at(splashdam.listen(0), Map.of());
            try (RecordSource source = cluster.source(ProcessingGuarantee.EXACTLY_ONCE)) {
                source.assign(IN, 0);
                while (!source.isAtEnd(IN)) {
                    source.poll(100);
                }
                source.pause(Set.of(IN));
                append(splashdam);
                assertThat(source.poll(0)).isNull();
                assertThat(source.isAtEnd(IN)).isFalse();
            } finally {
                cluster.close();
            }
        }
    }

    /** A fetch for the empty partition alone would block the consumer for ten minutes. */
    @Test
    void aShortPauseOfTheOnlyBacklogSendsNoFetch() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("in", 2, Map.of());
            int records = 50;
            IntStream.range(0, records).forEach(i -> append(splashdam));
            String bootstrap = splashdam.listen(0);
            var settings =
                    ClientSettings.of(bootstrap, Map.of("fetch.max.wait.ms", 600_000, "max.partition.fetch.bytes", 1));
            try (KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());
                    var source = new KafkaSource(
                            cluster,
                            settings,
                            ConsumerRole.MAIN,
                            ProcessingGuarantee.EXACTLY_ONCE,
                            InstantSource.fixed(Instant.EPOCH))) {
                source.assign(IN, 0);
                source.assign(new TopicPartition("in", 1), 0);
                await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
                    source.pause(Set.of());
                    var batch = source.poll(5_000);
                    source.pause(Set.of(IN));
                    IntStream.range(0, 100).forEach(i -> source.poll(0));
                    return batch != null && batch.nextOffset() == records;
                });
            }
        }
    }

    /** The consumer's lag is negative there. The other partitions of a task would wait until the transaction ends. */
    @Test
    void aPositionBeyondTheLastStableOffsetIsAtTheEnd() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            String bootstrap = splashdam.listen(0);
            KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of("fetch.max.wait.ms", 20));
            try (var producer = new KafkaProducer<byte[], byte[]>(
                            ClientSettings.of(bootstrap, Map.of()).producer("open"));
                    RecordSource source = cluster.source(ProcessingGuarantee.EXACTLY_ONCE)) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("in", new byte[1])).get();

                source.assign(IN, 1);

                await().pollInSameThread()
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> source.poll(10) == null && source.isReadToEnd(IN));
            } finally {
                cluster.close();
            }
        }
    }

    @Test
    void aWakeupBeforeEachPollDoesNotStopTheReading() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            append(splashdam);
            KafkaCluster cluster = KafkaCluster.at(splashdam.listen(0), Map.of());
            try (RecordSource source = cluster.source(ProcessingGuarantee.EXACTLY_ONCE)) {
                source.assign(IN, 0);
                // Creates the consumer.
                source.pause(Set.of(new TopicPartition("other", 0)));
                await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
                    source.wakeup();
                    return source.poll(100) != null;
                });
            } finally {
                cluster.close();
            }
        }
    }

    @Test
    void aFailedCallbackIsReportedAlthoughThePollIsWokenUp() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            String bootstrap = splashdam.listen(0);
            KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());
            try (KafkaSource source =
                    new KafkaSource(
                            cluster,
                            ClientSettings.of(bootstrap, Map.of()),
                            ConsumerRole.MAIN,
                            ProcessingGuarantee.EXACTLY_ONCE,
                            InstantSource.system()) {
                        @Override
                        KafkaConsumer<Object, Object> create() {
                            return new KafkaConsumer<>(settings.consumer(ConsumerRole.MAIN, isolation)) {
                                @Override
                                public ConsumerRecords<Object, Object> poll(Duration timeout) {
                                    throw new WakeupException();
                                }
                            };
                        }

                        @Override
                        void afterPoll() {
                            throw new IllegalStateException("the commit of a revocation has failed");
                        }
                    }) {
                assertThatThrownBy(() -> source.poll(0)).hasMessageContaining("revocation");
            } finally {
                cluster.close();
            }
        }
    }

    private static void append(Splashdam splashdam) {
        BatchBuilder batch = new BatchBuilder(1 << 10);
        batch.begin(ByteBuffer.allocate(1 << 10));
        batch.append(1L, null, new byte[] {1});
        Broker.of(splashdam).client().append("in", 0, batch.build());
    }

    /** After an unclean leader election, the consumer knows the offset up to which its records are still valid. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTruncationIsReportedOnlyForTheSameTopic(boolean isCreatedAgain) {
        org.apache.kafka.common.TopicPartition in = KafkaOffsets.toKafka(IN);
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            String bootstrap = splashdam.listen(0);
            KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());
            try (KafkaSource source =
                    new KafkaSource(
                            cluster,
                            ClientSettings.of(bootstrap, Map.of()),
                            ConsumerRole.MAIN,
                            ProcessingGuarantee.AT_LEAST_ONCE,
                            InstantSource.system()) {
                        @Override
                        KafkaConsumer<Object, Object> create() {
                            return new KafkaConsumer<>(settings.consumer(ConsumerRole.MAIN, isolation)) {
                                @Override
                                public ConsumerRecords<Object, Object> poll(Duration timeout) {
                                    throw new LogTruncationException(
                                            Map.of(in, 7L), Map.of(in, new OffsetAndMetadata(5)));
                                }
                            };
                        }
                    }) {
                source.setOutOfRangePolicy((partition, position, truncatedAt) -> truncatedAt.orElse(0));
                source.assign(IN, 7);
                if (isCreatedAgain) {
                    splashdam.client().deleteTopic("in");
                    splashdam.client().createTopicIfAbsent("in", 1, Map.of());
                    assertThatThrownBy(() -> source.poll(0)).hasMessageContaining("deleted and created again");
                } else {
                    assertThat(source.poll(0).nextOffset()).isEqualTo(5);
                }
            } finally {
                cluster.close();
            }
        }
    }
}
