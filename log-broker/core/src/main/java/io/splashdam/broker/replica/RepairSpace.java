package io.splashdam.broker.replica;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.journal.Headroom;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps repairs from filling the disk (docs/internals/design/damage.md). A segment that was set aside is deleted when
 * the copy has passed it. If the space gets short all the same, the other ones are deleted too, or the copy waits if
 * they may be needed. They are not needed if two other replicas are in sync. A repair never uses the last 5 % of the
 * disk, or the last GiB of a larger disk.
 *
 * <p>Fetchers call {@link #tryTake}, so the lock of this object is never held while the disk is used.
 */
final class RepairSpace {
    private final LogDirectory directory;
    private final Predicate<Partition> hasTwoOtherCopies;

    /** The size of the last append that each log was refused. */
    private final Map<PartitionLog, Integer> refusedBytes = new HashMap<>();

    private Set<PartitionLog> withoutFiles = Set.of();
    private long spareBytes;

    RepairSpace(LogDirectory directory, Predicate<Partition> hasTwoOtherCopies) {
        this.directory = directory;
        this.hasTwoOtherCopies = hasTwoOtherCopies;
    }

    /** Returns whether a follower may append this many bytes. */
    boolean tryTake(PartitionLog log, int bytes) {
        return !log.damage().isIncomplete() || tryTakeForRepair(log, bytes);
    }

    private synchronized boolean tryTakeForRepair(PartitionLog log, int bytes) {
        if (bytes > spareBytes && !withoutFiles.contains(log)) {
            refusedBytes.put(log, bytes);
            return false;
        }
        spareBytes -= bytes;
        return true;
    }

    /** Deletes the files that these replicas need no longer, and measures the space. Called before each cut too. */
    void update(List<Partition> unsound) throws IOException {
        Map<PartitionLog, Integer> refused = takeRefusals();
        Set<PartitionLog> without = new HashSet<>();
        long spare = 0;
        try {
            if (!unsound.isEmpty()) {
                long totalBytes = directory.disk().space().totalBytes();
                long marginBytes = Headroom.marginBytes(totalBytes);
                for (Partition each : unsound) {
                    long neededBytes = marginBytes + refused.getOrDefault(each.log(), 0);
                    if (!each.log().damage().isDamaged() && release(each, neededBytes)) {
                        without.add(each.log());
                    }
                }
                spare = directory.writeOutage().spareBytes() - marginBytes;
            }
        } finally {
            grant(spare, without);
        }
    }

    private synchronized Map<PartitionLog, Integer> takeRefusals() {
        Map<PartitionLog, Integer> refused = Map.copyOf(refusedBytes);
        refusedBytes.clear();
        return refused;
    }

    private synchronized void grant(long bytes, Set<PartitionLog> without) {
        spareBytes = bytes;
        withoutFiles = without;
    }

    /** Returns whether no file is left. */
    private boolean release(Partition replica, long neededBytes) throws IOException {
        PartitionLog log = replica.log();
        long copiedTo = Math.min(log.coverage().checkpointOffset(), replica.lastStableOffset());
        boolean isAnyLeft = false;
        for (String path : AsideFiles.list(log.disk(), log.directory())) {
            if (AsideFiles.endOf(path) <= copiedTo
                    || (directory.writeOutage().spareBytes() < neededBytes && hasTwoOtherCopies.test(replica))) {
                log.disk().delete(path);
            } else {
                isAnyLeft = true;
            }
        }
        return !isAnyLeft;
    }
}
