package io.splashdam.broker.log;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.disk.DirectoryEntries;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentList;
import io.splashdam.broker.log.segment.Segments;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Collection;

/** Brings the files of a log to the disk. May be called by any thread. */
public final class LogFlusher {
    private final String directory;
    private final DirectoryEntries directoryEntries;
    private final Segments segments;
    private final SegmentList segmentList;
    private final LeaderEpochsFile epochs;
    private final ProducerSnapshots producerSnapshots;

    LogFlusher(
            Disk disk,
            String directory,
            Segments segments,
            LeaderEpochsFile epochs,
            ProducerSnapshots producerSnapshots,
            Collection<SegmentList.Entry> listed) {
        this.directory = directory;
        this.directoryEntries = new DirectoryEntries(disk, directory);
        this.segments = segments;
        this.segmentList = new SegmentList(disk, directory, listed);
        this.epochs = epochs;
        this.producerSnapshots = producerSnapshots;
    }

    /**
     * Forces all data and file names up to {@code sampled} to the disk. A failure is final: the force must not be
     * repeated.
     */
    public void force(LogEnd sampled) throws IOException {
        for (Segment segment : segments.all()) {
            if (segment.baseOffset() <= sampled.segment().baseOffset()) {
                segment.file().force();
            }
        }
        directoryEntries.force();
    }

    /**
     * Forces one segment and the names of new files. Used for journal entries that refer to the segment instead of
     * containing the batches.
     */
    public void force(Segment segment) throws IOException {
        segment.file().force();
        directoryEntries.force();
    }

    /** Writes the indexes and producer snapshots, which make the next start faster but are not required. */
    public void writeOptionalFiles() throws IOException {
        for (Segment segment : segments.all()) {
            segment.writeIndexes(false);
        }
        producerSnapshots.force();
    }

    /**
     * Writes the leader epochs, the aborted transactions and the list of segments. This must be done before a
     * checkpoint, because the next start searches for them only above it.
     *
     * @throws FileSystemException if the disk is full, for example. The write can be repeated
     */
    public void writeBeforeCheckpoint() throws FileSystemException {
        try {
            epochs.writeIfNew();
            Segment[] all = segments.all();
            for (Segment segment : all) {
                if (segment.transactions().write()) {
                    directoryEntries.markDirty();
                }
            }
            segmentList.update(all);
        } catch (IOException e) {
            throw new FileSystemException(directory, null, FailureText.of(e));
        }
    }

    /** Reports that files were created whose names have not been forced to the disk. */
    public void markNewNames() {
        directoryEntries.markDirty();
    }
}
