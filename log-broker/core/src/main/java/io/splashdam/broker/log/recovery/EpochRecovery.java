package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LeaderEpochs;
import io.splashdam.broker.log.LeaderEpochsFile;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.segment.BatchScanner;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Restores the leader epochs of one log. Their file is complete only up to the checkpoint, so after a crash the batches
 * above it are scanned. Used once, by one thread.
 */
final class EpochRecovery {
    private final boolean isReplicated;
    private final @Nullable CheckpointEntry checkpoint;

    /** The epochs in the file, or null if it is missing or damaged. */
    private final @Nullable LeaderEpochs kept;

    EpochRecovery(LogServices services, String directory, @Nullable CheckpointEntry checkpoint) throws IOException {
        this.isReplicated = services.isReplicated();
        this.checkpoint = checkpoint;
        this.kept = LeaderEpochs.decode(LogFiles.read(services.disk(), directory + '/' + LeaderEpochs.FILE));
    }

    /** Returns the epochs of a log whose recovered segments end at {@code end}. */
    LeaderEpochs restore(Segment[] all, LogEnd end, boolean isClean) throws IOException {
        if (isClean && kept != null) {
            return kept;
        }
        long startOffset = checkpoint == null ? 0 : checkpoint.startOffset();
        if (isReplicated && end.offset() == startOffset) {
            // The epoch of lost records must not hide a lower one that the log copies next.
            return LeaderEpochs.NONE;
        }
        long from = kept == null || checkpoint == null ? 0 : checkpoint.offset();
        LeaderEpochs epochs = kept == null ? LeaderEpochs.NONE : kept.truncatedTo(Math.max(end.offset(), 1));
        long firstBase = segmentBaseOf(all, from);
        for (Segment segment : all) {
            int limit = LogReader.limitOf(segment, end);
            boolean isBefore = segment.baseOffset() < firstBase || limit == 0;
            if (!isBefore) {
                epochs = epochsOf(segment, limit, from, epochs);
            }
        }
        return epochs;
    }

    private static long segmentBaseOf(Segment[] all, long offset) {
        long base = 0;
        for (int i = 0; i < all.length && all[i].baseOffset() <= offset; i++) {
            base = all[i].baseOffset();
        }
        return base;
    }

    private static LeaderEpochs epochsOf(Segment segment, int limit, long from, LeaderEpochs known) throws IOException {
        LeaderEpochs epochs = known;
        BatchScanner scanner = new BatchScanner(segment.file().pin());
        try {
            scanner.open(from <= segment.baseOffset() ? 0 : segment.floorByOffset(from), limit);
            while (scanner.next()) {
                BatchView batch = scanner.batch();
                epochs = epochs.assign(batch.leaderEpoch(), batch.baseOffset());
            }
        } finally {
            segment.file().unpin();
        }
        return epochs;
    }

    /** Marks the file as outdated if the restored epochs differ from those in it. */
    void markIfChanged(LeaderEpochsFile file) {
        if (!file.areSame(kept)) {
            file.markNew();
        }
    }
}
