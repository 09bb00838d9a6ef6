package io.splashdam.broker.simulation;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.directory.FaultyLog;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.ring.AtomicGroup;
import io.splashdam.broker.ring.AtomicGroupCallback;
import io.splashdam.broker.ring.PartitionBatches;
import io.splashdam.broker.ring.Ring;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Lists defects in writing and recovering atomic transactions, injected to verify that the simulation detects them. */
enum TransactionDefect {
    NONE,
    /** A checkpoint covers batches of a transaction whose journal entry is never written. */
    CHECKPOINT_BEFORE_THE_ENTRY {
        @Override
        LogDirectory open(Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random)
                throws IOException {
            return FaultyLog.checkpointingBeforeTheEntry(disk, config, clock, random);
        }
    },
    /**
     * Recovery keeps batches of a topic with {@code durability=os} without their entry, which leaves a partial
     * transaction.
     */
    OS_BATCHES_WITHOUT_THEIR_ENTRY {
        @Override
        LogDirectory open(Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random)
                throws IOException {
            return FaultyLog.keepingWhatHasNoEntry(disk, config, clock, random);
        }
    },
    /** Recovery replays an entry although some of its batches are damaged. */
    TORN_ENTRY_REPLAYED {
        @Override
        LogDirectory open(Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random)
                throws IOException {
            return FaultyLog.believingReferences(disk, config, clock, random);
        }
    },
    /** Outputs and offsets are appended as two separate groups. */
    OFFSETS_FIRST {
        @Override
        boolean publish(Ring ring, AtomicGroup group, AtomicGroupCallback reply) {
            Predicate<PartitionBatches> isOffsets =
                    part -> part.partition().topic().equals(ClusterImage.OFFSETS_TOPIC);
            return inTwo(ring, group, isOffsets, reply);
        }
    },
    /** Markers are appended later, as a separate group. */
    MARKERS_FIRST_COME_LATER {
        @Override
        boolean publish(Ring ring, AtomicGroup group, AtomicGroupCallback reply) {
            return inTwo(ring, group, part -> !isMarker(part), reply);
        }
    },
    /** The append stage does not check whether the producer has been fenced. */
    NO_FENCE {
        @Override
        boolean publish(Ring ring, AtomicGroup group, AtomicGroupCallback reply) {
            return ring.tryAppendGroup(new AtomicGroup(group.parts(), AtomicGroup.Fence.NONE, true), reply);
        }
    },
    ACKNOWLEDGED_BEFORE_THE_FORCE {
        @Override
        Disk between(Disk disk) {
            return new DefectiveDisk(disk, path -> path.startsWith("journal/"), path -> false, false, false);
        }
    },
    /** The store writes its position when it requests the commit, instead of after the acknowledgement. */
    STORE_AHEAD_OF_THE_LOG {
        @Override
        boolean writesStoreEarly() {
            return true;
        }
    };

    Disk between(Disk disk) {
        return disk;
    }

    LogDirectory open(Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random)
            throws IOException {
        return LogDirectory.open(disk, config, clock, random);
    }

    boolean publish(Ring ring, AtomicGroup group, AtomicGroupCallback reply) {
        return ring.tryAppendGroup(group, reply);
    }

    boolean writesStoreEarly() {
        return false;
    }

    private static boolean isMarker(PartitionBatches part) {
        return new BatchView().wrap(part.batches(), part.batches().position()).isControl();
    }

    /** Appends a group in two parts, and reports only the result of the second. */
    private static boolean inTwo(
            Ring ring, AtomicGroup group, Predicate<PartitionBatches> isFirst, AtomicGroupCallback reply) {
        List<PartitionBatches> first =
                new ArrayList<>(group.parts().stream().filter(isFirst).toList());
        List<PartitionBatches> rest =
                group.parts().stream().filter(isFirst.negate()).toList();
        if (first.isEmpty() || rest.isEmpty()) {
            return ring.tryAppendGroup(group, reply);
        }
        ring.tryAppendGroup(new AtomicGroup(first, group.fence(), true), new AtomicGroupCallback() {
            @Override
            public void onAppended(long[] baseOffsets) {}

            @Override
            public void onRejected(ErrorCode error, String message) {}
        });
        return ring.tryAppendGroup(new AtomicGroup(rest, group.fence(), true), new AtomicGroupCallback() {
            @Override
            public void onAppended(long[] baseOffsets) {
                reply.onAppended(new long[group.parts().size()]);
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                reply.onRejected(error, message);
            }
        });
    }
}
