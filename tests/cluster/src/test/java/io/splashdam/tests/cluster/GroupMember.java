package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.LongDeserializer;

/** Consumes the records of {@link IdempotentWriter} in a group, and checks that committed offsets never go back. */
final class GroupMember extends PacedClient {
    private final KafkaConsumer<Long, Long> consumer;
    private final Group group;
    private final IdempotentWriter writer;

    /**
     * The state that the members of a group share. The group is named after its protocol.
     *
     * @param consumed for each partition, the offset after the last record that a member has received
     * @param committed for each partition, the highest offset whose commit was acknowledged
     * @param failures the failed requests that the members have repeated
     */
    record Group(
            String protocol, AtomicLongArray consumed, AtomicLongArray committed, BlockingQueue<Exception> failures) {
        Group(String protocol) {
            this(
                    protocol,
                    new AtomicLongArray(Load.PARTITIONS),
                    new AtomicLongArray(Load.PARTITIONS),
                    new LinkedBlockingQueue<>());
        }

        boolean hasCommitted(long offset) {
            return IntStream.range(0, Load.PARTITIONS).allMatch(partition -> committed.get(partition) >= offset);
        }
    }

    GroupMember(ProcessCluster cluster, Group group, IdempotentWriter writer) {
        super("a member of the group '" + group.protocol() + "'", 200);
        this.group = group;
        this.writer = writer;
        Map<String, Object> own = Map.of(
                "group.id",
                group.protocol(),
                "group.protocol",
                group.protocol(),
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest");
        consumer = new KafkaConsumer<>(cluster.clientConfig(own), new LongDeserializer(), new LongDeserializer());
        consumer.subscribe(List.of(IdempotentWriter.TOPIC));
    }

    @Override
    void step() {
        var records = consumer.poll(Duration.ofMillis(200));
        records.forEach(this::check);
        try {
            checkCommitted();
            commit();
        } catch (RetriableException | CommitFailedException | RebalanceInProgressException e) {
            // The next step joins the group again if necessary, and repeats the commit.
            group.failures().add(e);
        }
    }

    private void check(ConsumerRecord<Long, Long> record) {
        int partition = record.partition();
        long next = group.consumed().getAndAccumulate(partition, record.offset() + 1, Math::max);
        assertThat(record.offset())
                .as("offset in partition %d", partition)
                .isEqualTo(record.value())
                .isBetween(group.committed().get(partition), next);
    }

    private void checkCommitted() {
        long[] acknowledged = IntStream.range(0, Load.PARTITIONS)
                .mapToLong(group.committed()::get)
                .toArray();
        consumer.committed(consumer.assignment())
                .forEach((partition, stored) -> assertThat(stored == null ? 0 : stored.offset())
                        .as("committed offset of %s", partition)
                        .isGreaterThanOrEqualTo(acknowledged[partition.partition()]));
    }

    private void commit() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition partition : consumer.assignment()) {
            offsets.put(partition, new OffsetAndMetadata(consumer.position(partition)));
        }
        consumer.commitSync(offsets);
        offsets.forEach((partition, offset) ->
                group.committed().accumulateAndGet(partition.partition(), offset.offset(), Math::max));
    }

    @Override
    BooleanSupplier nextProgress() {
        long offset = writer.sent() + 1;
        return () -> group.hasCommitted(offset);
    }

    @Override
    void release() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
