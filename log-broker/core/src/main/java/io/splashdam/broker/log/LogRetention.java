package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.Segments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Removes records from the start of a log. Called by the append thread. {@link Retention} has the rules. */
public final class LogRetention {
    private final PartitionLog log;
    private final LogServices services;

    LogRetention(PartitionLog log, LogServices services) {
        this.log = log;
        this.services = services;
    }

    /**
     * Advances the log start offset. Returns false if it is already at or above {@code offset}. Segments below it are
     * deleted after the next checkpoint.
     */
    public boolean advanceStartOffset(long offset) {
        if (offset <= log.startOffset()) {
            return false;
        }
        if (offset > log.endOffset()) {
            throw new IllegalArgumentException("Expected a start offset of " + log.id() + " up to its end "
                    + log.endOffset() + ", but it was " + offset);
        }
        // The leader epochs below the new start are kept until the next start, because the checkpoint on the disk still
        // has the old one.
        log.setStartOffset(offset);
        dropSegmentsBelowStart();
        services.noteDirty(log);
        return true;
    }

    /**
     * Applies the retention settings and rolls the active segment if it has expired. Deletes only records below both
     * the high watermark and the checkpoint. Returns the number of bytes that were removed.
     */
    public long maintain(long nowMs, long highWatermark) throws IOException {
        return maintain(nowMs, highWatermark, true);
    }

    /**
     * Applies the retention settings like {@link #maintain(long, long)}.
     *
     * @param isLeader if false, no record is deleted because of its age. A follower takes the leader's log start offset
     */
    public long maintain(long nowMs, long highWatermark, boolean isLeader) throws IOException {
        log.requireUsable();
        if (log.appender().hasStaged()) {
            return 0;
        }
        if (!log.config().delete()) {
            dropSegmentsBelowStart();
            return 0;
        }
        long removable = Math.min(highWatermark, log.coverage().checkpointOffset());
        IOException notRolled = rollIfExpired(removable, nowMs);
        long before = log.sizeBytes();
        long newStart = Retention.startOffset(retained(nowMs, isLeader), log.config(), before, removable);
        if (newStart > log.startOffset()) {
            advanceStartOffset(newStart);
        } else {
            // An earlier advance may have left segments because no checkpoint covered them yet.
            dropSegmentsBelowStart();
        }
        if (notRolled != null) {
            throw notRolled;
        }
        return before - log.sizeBytes();
    }

    /**
     * Rolls the active segment if all its records have expired, so that it can be deleted. Returns the exception
     * instead of throwing it: if the disk is full, deleting the older segments frees space.
     */
    private @Nullable IOException rollIfExpired(long removable, long nowMs) throws IOException {
        LogEnd last = log.end();
        if (last.position() > 0 && last.offset() <= removable && isExpired(last.segment(), nowMs)) {
            try {
                log.appender().roll(nowMs);
            } catch (IOException e) {
                return e;
            }
        }
        return null;
    }

    /** A segment of unknown age does not expire. Earlier ones still do, and {@code retention.bytes} still applies. */
    private boolean isExpired(Segment segment, long nowMs) throws IOException {
        try {
            long retentionMs = log.config().retentionMs();
            return retentionMs >= 0
                    && nowMs - Retention.timeOf(segment) > retentionMs
                    && (!countsFromWrite() || nowMs - writtenMs(segment) > retentionMs);
        } catch (CorruptLogException e) {
            log.damage().report(e);
            return false;
        }
    }

    /** The log cleaner writes the files of a compacted topic again and again, so that they would never expire. */
    private boolean countsFromWrite() {
        return log.config().hasEventTimes() && !log.config().compact();
    }

    /** Returns the time of the last append. For a segment in memory, only the time of its creation is known. */
    private long writtenMs(Segment segment) {
        Path root = log.disk().root();
        return root == null
                ? segment.createdMs()
                : root.resolve(segment.file().path()).toFile().lastModified();
    }

    private List<Retention.Candidate> retained(long nowMs, boolean isLeader) throws IOException {
        Segment[] all = log.segments().all();
        List<Retention.Candidate> candidates = new ArrayList<>(all.length - 1);
        for (int i = 0; i + 1 < all.length; i++) {
            boolean isExpired = isLeader && isExpired(all[i], nowMs);
            candidates.add(new Retention.Candidate(all[i + 1].baseOffset(), all[i].sizeBytes(), isExpired));
        }
        return candidates;
    }

    private void dropSegmentsBelowStart() {
        for (Segments.Dropped dropped : log.segments()
                .dropBelow(Math.min(log.startOffset(), log.coverage().checkpointOffset()))) {
            services.deleteLater(log, dropped.segment(), dropped.endOffset());
        }
    }
}
