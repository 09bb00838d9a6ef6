package io.splashdam.broker;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.CoordinatorBatches;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.MisplacedRecords;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.transaction.TransactionState;
import io.splashdam.broker.coordinator.transaction.UnfinishedTransactions;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.AtomicGroup;
import io.splashdam.broker.ring.AtomicGroupCallback;
import io.splashdam.broker.ring.PartitionBatches;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the groups and transactional ids in a directory of format 1 to the partitions that Kafka's hash selects (ADR 24).
 * Each record is copied before it is deleted, so the next start can repeat an interrupted migration. Used once, by the
 * thread that starts a single node, before the coordinators run.
 */
final class KeyMigration {
    private static final Logger log = LoggerFactory.getLogger(KeyMigration.class);
    private static final int BATCHES_PER_APPEND = 256;

    private final LocalStorage storage;
    private final ClusterImage image;
    private final long nowMs;
    private final CoordinatorBatches encoder = new CoordinatorBatches();
    private final List<PartitionBatches> unwritten = new ArrayList<>();
    private final Map<Long, TransactionState> stateByProducer = new HashMap<>();
    private int movedCount;

    KeyMigration(LocalStorage storage, ClusterImage image, long nowMs) {
        this.storage = storage;
        this.image = image;
        this.nowMs = nowMs;
    }

    void run() throws IOException {
        List<Partition> transactions = partitionsOf(ClusterImage.TRANSACTIONS_TOPIC);
        List<Partition> offsets = partitionsOf(ClusterImage.OFFSETS_TOPIC);
        storage.directory().storeMisplacedKeys(true);
        move(transactions);
        extendOpenTransactions(transactions, offsets);
        move(offsets);
        storage.directory().storeMisplacedKeys(false);
        log.info(EventLine.of("directory.upgraded")
                .with("moved.records", movedCount)
                .toString());
    }

    private List<Partition> partitionsOf(String name) {
        TopicImage topic = image.topic(name);
        return topic == null
                ? List.of()
                : IntStream.range(0, topic.partitions())
                        .mapToObj(number ->
                                Objects.requireNonNull(storage.partitions().of(topic.id(), number)))
                        .toList();
    }

    /** The marker of a transaction must reach the partitions to which its offsets are moved. */
    private void extendOpenTransactions(List<Partition> transactions, List<Partition> offsets) throws IOException {
        List<TopicPartition> targets = offsets.stream()
                .map(each -> new TopicPartition(each.topic(), each.number()))
                .toList();
        for (Partition partition : transactions) {
            var unfinished = new UnfinishedTransactions();
            InternalTopicLog.replay(partition, unfinished);
            unfinished.all().forEach(each -> stateByProducer.put(each.producerId(), each.state()));
            for (CoordinatorRecord record : unfinished.extendedTo(targets)) {
                append(partition, record, null);
            }
        }
        flush();
    }

    private void move(List<Partition> topic) throws IOException {
        for (Partition source : topic) {
            var misplaced = new MisplacedRecords(ShardPartitioner.of(topic.size()), source.number());
            InternalTopicLog.replay(source, misplaced);
            for (MisplacedRecords.Entry entry : misplaced.entries()) {
                copy(entry, topic.get(entry.target()));
            }
            flush();
            for (CoordinatorRecord tombstone : misplaced.tombstones()) {
                append(source, tombstone, null);
                movedCount++;
            }
            flush();
        }
    }

    /** The outcome of a prepared transaction is applied here, because the target may have received its marker already. */
    private void copy(MisplacedRecords.Entry entry, Partition target) throws IOException {
        TransactionWrite transaction = entry.transaction();
        TransactionState state = transaction == null ? null : stateByProducer.get(transaction.producerId());
        if (transaction == null || state == TransactionState.PREPARE_COMMIT) {
            append(target, entry.record(), null);
        } else if (state == TransactionState.ONGOING) {
            append(target, entry.record(), transaction);
        }
    }

    private void append(Partition to, CoordinatorRecord record, @Nullable TransactionWrite transaction)
            throws IOException {
        unwritten.add(new PartitionBatches(
                to, encoder.encode(List.of(record), transaction, nowMs), InternalTopicLog.ruleOf(transaction)));
        if (unwritten.size() == BATCHES_PER_APPEND) {
            flush();
        }
    }

    /** Uses an atomic append, which is forced even if the topic has {@code durability=os}. */
    private void flush() throws IOException {
        if (unwritten.isEmpty()) {
            return;
        }
        var group = new AtomicGroup(List.copyOf(unwritten), AtomicGroup.Fence.NONE, true);
        var reply = new Reply(new CompletableFuture<>());
        unwritten.clear();
        storage.ring().submit(() -> storage.ring().tryAppendGroup(group, reply));
        Optional<String> rejection = reply.rejection().join();
        if (rejection.isPresent()) {
            throw new IOException("the internal topics cannot be upgraded to format.version=2 (" + rejection.get()
                    + "): check the disk and its free space, and start again");
        }
    }

    private record Reply(CompletableFuture<Optional<String>> rejection) implements AtomicGroupCallback {
        @Override
        public void onAppended(long[] baseOffsets) {
            rejection.complete(Optional.empty());
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            rejection.complete(Optional.of(message));
        }
    }
}
