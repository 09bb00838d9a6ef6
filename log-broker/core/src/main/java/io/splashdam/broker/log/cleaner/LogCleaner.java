package io.splashdam.broker.log.cleaner;

import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.log.CleaningSnapshot;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.journal.Checkpointer;
import io.splashdam.broker.log.journal.CleanerCheckpoint;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Determines which logs need cleaning, and starts it. Owned by the cleaner thread, which cleans one log at a time. */
public final class LogCleaner {
    private final LogServices services;
    private final Checkpointer checkpointer;
    private final CleanerCheckpoint checkpoint;

    /** Creates the log cleaner of a data directory. */
    public LogCleaner(LogServices services, Checkpointer checkpointer, CleanerCheckpoint checkpoint) {
        this.services = services;
        this.checkpointer = checkpointer;
        this.checkpoint = checkpoint;
    }

    /**
     * Determines the part of a log that can be cleaned now.
     *
     * @param limit the high watermark, or the start of the oldest open transaction
     */
    public CleanablePart cleanablePart(PartitionLog log, long limit, long nowMs) throws IOException {
        Segment[] all = log.segments().all();
        Segment active = all[all.length - 1];
        Segment[] rolled = Arrays.copyOf(all, all.length - 1);
        CleanablePart.Rules rules = log.config().compaction().rules();
        long most = Math.min(Math.min(limit, active.baseOffset()), checkpointer.checkpointedSegmentBase(log));
        if (checkpointer.checkpointedStart(log) < all[0].baseOffset()) {
            // After a crash, deleted segments could reappear. If a tombstone had been removed meanwhile, the records
            // that it deleted would be visible again.
            most = 0;
        }
        List<CleanablePart.RolledSegment> segments = rules.minLagMs() == 0 && rules.maxLagMs() == Long.MAX_VALUE
                ? described(rolled, active.baseOffset())
                : withTimes(rolled, active.baseOffset());
        return CleanablePart.of(segments, log.cleanedTo(), most, rules, nowMs);
    }

    /** Returns whether the log should be cleaned according to the settings of its topic. */
    public boolean isDue(PartitionLog log, CleanablePart part) {
        return log.config().compact()
                && !log.isDeleted()
                && !log.isFailed()
                && part.isDue(log.config().compaction().rules());
    }

    /**
     * Starts the cleaning of a log. The caller must call {@link LogCleaning#step} until it returns false, and then
     * {@link #finished}.
     */
    public LogCleaning begin(
            PartitionLog log,
            CleanablePart part,
            CleaningSnapshot view,
            CleanerConfig config,
            LogCleaning.Throttle throttle,
            Expiry expiry) {
        return new LogCleaning(log, services, checkpointer, part, view, config, throttle, expiry);
    }

    /** Stores up to which offset the log has been cleaned. */
    public void finished(LogCleaning cleaning) throws IOException {
        PartitionLog log = cleaning.log();
        if (cleaning.isComplete() && !log.isDeleted() && log.truncator().count() == cleaning.truncations()) {
            checkpoint.update(log, cleaning.end());
        }
    }

    /** Describes segments without their timestamps, which would have to be read from the files. */
    static List<CleanablePart.RolledSegment> described(Segment[] segments, long nextOffset) {
        List<CleanablePart.RolledSegment> described = new ArrayList<>(segments.length);
        for (int i = 0; i < segments.length; i++) {
            long next = i + 1 < segments.length ? segments[i + 1].baseOffset() : nextOffset;
            described.add(new CleanablePart.RolledSegment(
                    segments[i].baseOffset(),
                    next,
                    segments[i].sizeBytes(),
                    CleanablePart.NO_TIMESTAMP,
                    CleanablePart.NO_TIMESTAMP));
        }
        return described;
    }

    private static List<CleanablePart.RolledSegment> withTimes(Segment[] segments, long nextOffset) throws IOException {
        List<CleanablePart.RolledSegment> described = new ArrayList<>(segments.length);
        for (int i = 0; i < segments.length; i++) {
            long next = i + 1 < segments.length ? segments[i + 1].baseOffset() : nextOffset;
            described.add(new CleanablePart.RolledSegment(
                    segments[i].baseOffset(),
                    next,
                    segments[i].sizeBytes(),
                    segments[i].firstTimestampMs(),
                    segments[i].maxTimestampMs()));
        }
        return described;
    }
}
