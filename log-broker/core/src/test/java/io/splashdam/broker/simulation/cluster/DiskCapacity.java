package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.broker.log.segment.AsideFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the space of a machine's disk, and checks that no repair fills it. The disk grows with the logs, so that
 * producers never fill it: each log has the space that its segments have ever needed, and repairs share a little more.
 */
final class DiskCapacity {

    /** What a simulated broker keeps free for its metadata and journal. It does not count as a part of the disk. */
    private static final long HEADROOM_BYTES = (16 << 20) + (32 << 10);

    private static final long TOTAL_BYTES = 60_000;

    /** A broker does not begin to repair with less free space than this. */
    static final int MARGIN_BYTES = 3_000;

    private final Machine machine;
    private final Map<TopicIdPartition, Long> peakBytes = new HashMap<>();
    private long freeBytes = Integer.MAX_VALUE;

    DiskCapacity(Machine machine) {
        this.machine = machine;
    }

    /** Sets the space that is free while no replica is being repaired. */
    void setFreeBytes(long bytes) {
        freeBytes = bytes;
    }

    DiskSpace space() {
        try {
            return new DiskSpace(TOTAL_BYTES, HEADROOM_BYTES + freeBytes - usedByRepairs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Must be called after each step of the broker. */
    void check() throws IOException {
        long usedBytes = usedByRepairs();
        if (usedBytes >= freeBytes) {
            throw new AssertionError("NoRepairFillsADisk: the repairs of broker " + machine.id + " use " + usedBytes
                    + " bytes, but only " + freeBytes + " were free");
        }
    }

    private long usedByRepairs() throws IOException {
        SimulatedBroker broker = machine.broker();
        if (broker == null || freeBytes == Integer.MAX_VALUE) {
            return 0;
        }
        long usedBytes = 0;
        for (PartitionLog log : broker.directory.logs()) {
            long bytes = log.sizeBytes();
            long asideBytes = log.damage().isIncomplete() ? asideBytes(log) : 0;
            long peak = peakBytes.merge(log.id(), bytes, Math::max);
            usedBytes += Math.max(0, bytes + asideBytes - peak);
        }
        return usedBytes;
    }

    private static long asideBytes(PartitionLog log) throws IOException {
        long bytes = 0;
        for (String path : AsideFiles.list(log.disk(), log.directory())) {
            bytes += log.disk().size(path);
        }
        return bytes;
    }
}
