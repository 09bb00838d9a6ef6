package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentList;
import io.splashdam.broker.log.segment.SegmentSwap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Replaces segments of a log by the one that the cleaner has written. Guarded by the lock of the {@link Checkpointer}.
 */
final class SegmentReplacer {
    private final Disk disk;
    private final ObsoleteSegments obsoleteSegments;
    private final BiConsumer<PartitionLog, IOException> onFailure;
    private long replacedSegments;

    SegmentReplacer(Disk disk, ObsoleteSegments obsoleteSegments, BiConsumer<PartitionLog, IOException> onFailure) {
        this.disk = disk;
        this.obsoleteSegments = obsoleteSegments;
        this.onFailure = onFailure;
    }

    /** Replaces the segments, first on the disk and then for readers. Returns false if retention has removed one. */
    boolean replace(PartitionLog cleanedLog, Segment[] old, Segment cleaned, long nowMs) throws IOException {
        if (!cleanedLog.segments().beginReplacing(old)) {
            return false;
        }
        List<Long> baseOffsets = new ArrayList<>(old.length);
        for (Segment segment : old) {
            baseOffsets.add(segment.baseOffset());
        }
        SegmentSwap swap = new SegmentSwap(cleanedLog.directory(), baseOffsets, SegmentList.Entry.of(cleaned));
        try {
            swap.decide(disk);
        } catch (IOException e) {
            cleanedLog.segments().abortReplacing();
            throw e;
        }
        try {
            swap.publish(disk);
            for (Segment segment : old) {
                segment.replace(replacedSegments++);
            }
            // Without this force, the rename of an old segment could reach the disk after the new one has its name.
            disk.forceDirectory(cleanedLog.directory());
            swap.finish(disk);
        } catch (IOException e) {
            // Readers still find all segments, but only a restart can complete the swap.
            onFailure.accept(cleanedLog, e);
            throw e;
        }
        cleanedLog.segments().finishReplacing(cleaned);
        for (Segment segment : old) {
            obsoleteSegments.addReplaced(cleanedLog, segment, nowMs);
        }
        return true;
    }
}
