package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the invariants for the replicas of one broker process. It reads a log again only after it has been rewritten. */
final class ReplicaObserver {
    private static final List<Invariant> INVARIANTS = List.of(
            new OneLeaderPerEpoch(),
            new RecoveryKeepsFlushedRecords(),
            new EqualPrefixes(),
            new NoAcknowledgedRecordLost(),
            new OffsetsHaveNoHoles(),
            new DeletionsAreKept(),
            new LastStableOffsetIsCorrect(),
            new ConsumersSeeCommittedTransactions(),
            new SequencesContinue());

    private final History history;
    private final int brokerId;
    private final Map<PartitionLog, Checked> checked = new HashMap<>();
    private final Map<PartitionLog, Checked> unreadable = new HashMap<>();
    private final Set<PartitionLog> behind = new HashSet<>();

    /** The values that the invariants depend on. */
    private record Checked(
            Partition replica,
            PartitionHistory partition,
            long rewrites,
            long start,
            long highWatermark,
            long stable,
            long promised,
            int partitionEpoch) {
        static Checked of(Partition replica, PartitionHistory partition) {
            return new Checked(
                    replica,
                    partition,
                    ((long) replica.log().truncator().count() << 32)
                            + replica.log().cleanedTo(),
                    replica.startOffset(),
                    replica.highWatermark(),
                    replica.lastStableOffset(),
                    partition.committed.promisedEnd(),
                    partition.state().partitionEpoch());
        }
    }

    ReplicaObserver(History history, int brokerId) {
        this.history = history;
        this.brokerId = brokerId;
    }

    /** @param mayBeDamaged whether a replica is skipped if it cannot be read */
    void check(SimulatedBroker broker, boolean mayBeDamaged) throws IOException {
        for (Partition replica : broker.partitions.all()) {
            Checked before = checked.get(replica.log());
            Checked now = Checked.of(
                    replica, before == null ? history.of(replica.log().id()) : before.partition());
            if (replica.log().damage().isBehind()) {
                behind.add(replica.log());
            } else if (behind.remove(replica.log()) && now.partition().state().awaits(brokerId)) {
                now.partition().onCompared();
            }
            if (!now.equals(before) && !now.equals(unreadable.get(replica.log()))) {
                try {
                    now.partition().logs.put(brokerId, replica.log());
                    check(observe(broker, before, now));
                    checked.put(replica.log(), now);
                } catch (CorruptLogException e) {
                    if (!mayBeDamaged) {
                        throw e;
                    }
                    // The next change is checked together with this one.
                    unreadable.put(replica.log(), now);
                    now.partition().onUnreadable(now.highWatermark());
                }
            }
        }
    }

    private Invariant.Observation observe(SimulatedBroker broker, @Nullable Checked before, Checked now)
            throws IOException {
        boolean isRewritten = before == null || before.rewrites() != now.rewrites();
        long from = Math.max(isRewritten ? 0 : before.highWatermark(), now.start());
        long stableFrom = Math.max(isRewritten ? 0 : before.stable(), now.start());
        PartitionHistory partition = now.partition();
        List<BatchView> batches = Batches.peek(now.replica().log(), from, now.highWatermark());
        for (BatchView batch : batches) {
            if (batch.baseOffset() == partition.committed.end()) {
                history.onCommitted(partition, batch);
            }
        }
        partition.onObserved(now.highWatermark());
        if (now.highWatermark() >= partition.committed.promisedEnd()) {
            partition.damaged.remove(brokerId);
        }
        boolean isRegistered = history.image().broker(brokerId).epoch() == broker.epoch;
        return new Invariant.Observation(
                brokerId, broker.epoch, isRegistered, now.replica(), partition, from, stableFrom, batches);
    }

    private void check(Invariant.Observation seen) throws IOException {
        LogDamage damage = seen.replica().log().damage();
        // Such a replica serves nobody, and does not know its transactions.
        boolean isUnusable =
                damage.isDamaged() && damage.isIncomplete() && !seen.replica().isLeader();
        for (Invariant invariant : isUnusable ? List.of(new RecoveryKeepsFlushedRecords()) : INVARIANTS) {
            String violation =
                    seen.history().isProtected() || invariant.holdsAfterLoss() ? invariant.findViolation(seen) : null;
            if (violation != null) {
                throw new AssertionError(invariant.getClass().getSimpleName() + ": " + seen.replica() + " on broker "
                        + brokerId + " " + violation);
            }
        }
    }
}
