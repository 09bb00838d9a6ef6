package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LeaderEpochs;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.ProducerSnapshots;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.nio.file.FileSystemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the leader epochs, transaction indexes and producer snapshots of one log match its recovered segments, and
 * opens the log. Used once, by one thread.
 */
final class DerivedFiles {
    private static final Logger logger = LoggerFactory.getLogger(DerivedFiles.class);

    private final LogServices services;
    private final StoredSegments stored;
    private final String directory;
    private final CheckpointEntry checkpoint;
    private final boolean isClean;
    private final FoundDamage damage;
    private final EpochRecovery epochRecovery;

    DerivedFiles(
            LogServices services,
            StoredSegments stored,
            CheckpointEntry checkpoint,
            boolean isClean,
            FoundDamage damage)
            throws IOException {
        this.services = services;
        this.stored = stored;
        this.directory = stored.directory();
        this.checkpoint = checkpoint;
        this.isClean = isClean;
        this.damage = damage;
        epochRecovery = new EpochRecovery(services, directory, checkpoint);
    }

    /** Returns the leader epoch of the last record that the checkpoint covers, or -1 if it is not known. */
    int epochAtCheckpoint() {
        return epochRecovery.atCheckpoint();
    }

    /** Returns the log. After an unclean shutdown, all its files are on the disk then. */
    PartitionLog open(TopicIdPartition id, LogConfig config, Segment[] all, LogEnd end) throws IOException {
        if (!isClean) {
            new ProducerSnapshots(services.disk(), directory).deleteAfter(end.offset());
        }
        long start = Math.max(checkpoint.startOffset(), all[0].baseOffset());
        long abortsKnownTo = restoreAborts(all, end);
        LeaderEpochs epochs = epochRecovery.restore(all, end, isClean, damage);
        PartitionLog log = new PartitionLog(
                id,
                config,
                services,
                all,
                end,
                start,
                epochs,
                abortsKnownTo,
                stored.listed().values());
        log.deletions().restore(checkpoint.deletions());
        CorruptLogException found = damage.lowest();
        if (found != null) {
            log.damage().report(found);
        }
        epochRecovery.markIfChanged(log.epochs(), isClean);
        if (isClean) {
            writeRebuiltFiles(log);
        } else {
            log.flusher().writeBeforeCheckpoint();
            log.flusher().markNewNames();
            log.flusher().force(end);
        }
        return log;
    }

    private static void writeRebuiltFiles(PartitionLog log) {
        try {
            log.flusher().writeBeforeCheckpoint();
        } catch (FileSystemException e) {
            // A full disk must not prevent the start. The next checkpoint of the log tries again.
            logger.debug("Could not write the files of {}", log, e);
        }
    }

    /**
     * Removes the entries of the transaction indexes above the checkpoint, because their batches may be lost. Rebuilds
     * the indexes if one is damaged. Returns the offset up to which they are complete.
     */
    private long restoreAborts(Segment[] all, LogEnd end) throws IOException {
        long knownTo = Math.min(checkpoint.offset(), end.offset());
        boolean isIntact = true;
        for (Segment segment : all) {
            long base = segment.baseOffset();
            if (stored.hasAborts(base)) {
                boolean isVerified = segment.transactions().verify(stored.abortsDigest(base), knownTo);
                isIntact &= (isVerified && stored.knowsAborts()) || base >= knownTo;
                segment.transactions().truncateTo(knownTo);
                segment.transactions().drop();
            }
        }
        if (isIntact) {
            return knownTo;
        }
        logger.warn("Rebuilding the transaction indexes of {}: one is missing or damaged", directory);
        for (Segment segment : all) {
            segment.transactions().truncateTo(0);
        }
        try {
            ProducerSnapshots.findAborts(all, end);
        } catch (CorruptLogException e) {
            damage.addFatal(e);
        }
        return end.offset();
    }
}
