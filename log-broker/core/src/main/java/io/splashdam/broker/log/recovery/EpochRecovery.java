package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LeaderEpochs;
import io.splashdam.broker.log.LeaderEpochsFile;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.segment.CheckedScanner;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Restores the leader epochs of one log. Their file is complete only up to the checkpoint, so after a crash the batches
 * above it are scanned. Used once, by one thread.
 */
final class EpochRecovery {
    private final boolean isReplicated;
    private final CheckpointEntry checkpoint;

    /** The epochs in the file, or null if it is missing or damaged. */
    private final @Nullable LeaderEpochs kept;

    EpochRecovery(LogServices services, String directory, CheckpointEntry checkpoint) throws IOException {
        this.isReplicated = services.isReplicated();
        this.checkpoint = checkpoint;
        this.kept = LeaderEpochs.read(services.disk(), directory);
    }

    /** Returns the epoch of the last record that the checkpoint covers, or -1 if it is not known. */
    int atCheckpoint() {
        return kept == null ? -1 : kept.at(checkpoint.offset() - 1);
    }

    /** Returns the epochs of a log whose recovered segments end at {@code end}. */
    LeaderEpochs restore(Segment[] all, LogEnd end, boolean isClean, FoundDamage damage) throws IOException {
        if (isClean && kept != null) {
            return kept;
        }
        if (isReplicated && end.offset() == checkpoint.startOffset()) {
            // The epoch of lost records must not hide a lower one that the log copies next.
            return LeaderEpochs.NONE;
        }
        long from = kept == null ? 0 : checkpoint.offset();
        LeaderEpochs epochs = kept == null ? LeaderEpochs.NONE : kept.truncatedTo(Math.max(end.offset(), 1));
        for (int i = LogReader.segmentOf(all, from); i < all.length; i++) {
            if (LogReader.limitOf(all[i], end) == 0) {
                continue;
            }
            try (CheckedScanner scanner = new CheckedScanner(all[i], end).nearOffset(from)) {
                while (scanner.next()) {
                    epochs = epochs.assign(
                            scanner.batch().leaderEpoch(), scanner.batch().baseOffset());
                }
            } catch (CorruptLogException e) {
                damage.addFatal(e);
            }
        }
        return epochs;
    }

    /** Marks the file as outdated if the restored epochs differ from those in it. */
    void markIfChanged(LeaderEpochsFile file, boolean isClean) {
        if ((!isClean || kept == null) && !file.areSame(kept)) {
            file.markNew();
        }
    }
}
