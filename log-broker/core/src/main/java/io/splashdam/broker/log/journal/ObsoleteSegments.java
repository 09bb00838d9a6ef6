package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Deletes segments that their logs no longer contain. A segment waits until the checkpoint on the disk begins after it.
 * Then it is renamed, and it is deleted after {@code file.delete.delay.ms}.
 *
 * <p>Guarded by the lock of the {@link Checkpointer}, except for {@link #add} and {@link #hasWaiting}.
 */
final class ObsoleteSegments {
    private final Queue<ObsoleteSegment> waiting = new ConcurrentLinkedQueue<>();
    private final List<ObsoleteSegment> renamed = new ArrayList<>();

    /** A segment that will be deleted, because it is below the log start offset or has been replaced. */
    private static final class ObsoleteSegment {
        final PartitionLog log;
        final Segment segment;
        final long nextOffset;
        long deleteAtMs;

        ObsoleteSegment(PartitionLog log, Segment segment, long nextOffset) {
            this.nextOffset = nextOffset;
            this.log = log;
            this.segment = segment;
        }
    }

    /** Adds a segment that is below the log start offset {@code nextOffset}. */
    void add(PartitionLog shortened, Segment segment, long nextOffset) {
        waiting.add(new ObsoleteSegment(shortened, segment, nextOffset));
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    boolean hasRenamed() {
        return !renamed.isEmpty();
    }

    /** Renames the segments that are below the start offset in the checkpoint on the disk. They are deleted later. */
    void rename(Map<CheckpointEntry.Key, CheckpointEntry> entries, long nowMs) throws IOException {
        for (int count = waiting.size(); count > 0; count--) {
            // The segment stays in the queue until it has been handled, so that a failed rename is repeated.
            ObsoleteSegment next = waiting.peek();
            if (next == null) {
                return;
            }
            CheckpointEntry entry = entries.get(CheckpointEntry.Key.of(next.log.id()));
            if (next.log.isDeleted()) {
                next.segment.file().closeWhenUnused();
            } else if (entry == null || entry.startOffset() < next.nextOffset) {
                waiting.add(next);
            } else {
                next.segment.renameToDeleted();
                next.deleteAtMs = nowMs + next.log.config().fileDeleteDelayMs();
                renamed.add(next);
            }
            waiting.remove();
        }
    }

    /** Deletes the renamed segments that are due. Returns their number. */
    int deleteRenamed(long nowMs) throws IOException {
        int count = 0;
        for (Iterator<ObsoleteSegment> all = renamed.iterator(); all.hasNext(); ) {
            ObsoleteSegment next = all.next();
            if (next.deleteAtMs <= nowMs || next.log.isDeleted()) {
                next.segment.file().closeWhenUnused();
                if (!next.log.isDeleted()) {
                    next.segment.deleteFiles();
                }
                all.remove();
                count++;
            }
        }
        return count;
    }

    /** Adds a segment that was renamed when a cleaned one replaced it. */
    void addReplaced(PartitionLog cleanedLog, Segment segment, long nowMs) {
        ObsoleteSegment replaced = new ObsoleteSegment(cleanedLog, segment, segment.baseOffset());
        replaced.deleteAtMs = nowMs + cleanedLog.config().fileDeleteDelayMs();
        renamed.add(replaced);
    }

    /** Deletes the segments of a log that have not been renamed yet, without a delay. */
    void deleteWaiting(PartitionLog truncated) throws IOException {
        for (ObsoleteSegment each : waiting) {
            if (each.log == truncated) {
                each.segment.deleteFiles();
                waiting.remove(each);
            }
        }
    }

    /** Deletes the renamed segments without a delay. */
    void deleteAllRenamed() throws IOException {
        for (ObsoleteSegment next : renamed) {
            next.segment.deleteFiles();
        }
    }
}
