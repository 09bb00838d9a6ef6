package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks that after the faults have ended all replicas are in sync, and that consumers would read the same from each. */
final class ReplicasConverge {
    private final Cluster cluster;

    ReplicasConverge(Cluster cluster) {
        this.cluster = cluster;
    }

    void check() {
        cluster.await(() -> cluster.history.existing().stream()
                .map(this::unmet)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null));
        try {
            for (PartitionHistory partition : cluster.history.existing()) {
                cluster.time.count(
                        partition.isProtected() ? "partition protected" : "partition unprotected", partition.id);
                compare(partition);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private @Nullable String unmet(PartitionHistory partition) {
        PartitionImage state = partition.state();
        if (state.leader() == PartitionImage.NO_LEADER
                || state.isr().size() < state.replicas().size()) {
            return "all replicas of " + partition.id + " are in sync: " + state;
        }
        if (!state.asideReplicas().isEmpty()) {
            return "all replicas of " + partition.id + " have returned: " + state;
        }
        Partition leader = cluster.machine(state.leader()).replica(partition.id);
        for (Machine machine : cluster.machines) {
            Partition replica = machine.replica(partition.id);
            if (leader == null || state.replicas().contains(machine.id) == (replica == null)) {
                return partition.id + " is on exactly the brokers " + state.replicas();
            }
            if (replica != null
                    && !replica.log().damage().isSound()
                    && state.replicas().size() > 1) {
                return partition.id + " on broker " + machine.id + " is repaired";
            }
            if (replica != null
                    && (replica.highWatermark() != leader.endOffset()
                            || replica.endOffset() != leader.endOffset()
                            || replica.startOffset() < leader.startOffset())) {
                return partition.id + " on broker " + machine.id + " has the leader's offsets";
            }
        }
        return null;
    }

    private void compare(PartitionHistory partition) throws IOException {
        List<Partition> replicas = partition.state().replicas().stream()
                .map(id -> cluster.machine(id).replica(partition.id))
                .toList();
        long start = replicas.stream().mapToLong(Partition::startOffset).max().orElseThrow();
        for (Partition replica : replicas) {
            if (!replica.log().config().compact() && !bytesOf(replica, start).equals(bytesOf(replicas.get(0), start))) {
                throw new AssertionError("ReplicasConverge: the logs of " + partition.id + " differ");
            }
            if (partition.isProtected()) {
                checkAbortedTransactions(replica, partition.committed);
            }
        }
    }

    private static List<ByteBuffer> bytesOf(Partition replica, long start) throws IOException {
        return Batches.read(replica.log(), start, replica.endOffset()).stream()
                .map(BatchView::slice)
                .toList();
    }

    private static void checkAbortedTransactions(Partition replica, CommittedLog committed) throws IOException {
        for (BatchView batch : Batches.read(replica.log(), replica.startOffset(), replica.lastStableOffset())) {
            if (batch.isTransactional() && !batch.isControl() && batch.count() > 0) {
                LogSlice slice = replica.read(batch.lastOffset(), 1, IsolationLevel.READ_COMMITTED, true);
                boolean isAborted = slice.abortedTransactions().stream()
                        .anyMatch(each ->
                                each.producerId() == batch.producerId() && each.firstOffset() <= batch.lastOffset());
                slice.release();
                if (isAborted == committed.isVisible(batch)) {
                    throw new AssertionError(
                            "ReplicasConverge: " + replica + " reports aborted=" + isAborted + " for " + batch);
                }
            }
        }
    }
}
