package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.PooledFile;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the offset index and the time index of a segment on the disk. The files may lag behind the {@link Indexes} in
 * memory. The counts of their entries are guarded by the lock of the {@link Segment}.
 */
final class IndexFiles {
    private static final Logger log = LoggerFactory.getLogger(IndexFiles.class);

    private final Disk disk;
    private final String stem;
    private final PooledFile file;
    private final long baseOffset;
    private int offsetEntriesInFile;
    private int timeEntriesInFile;

    IndexFiles(Disk disk, String stem, PooledFile file, long baseOffset) {
        this.disk = disk;
        this.stem = stem;
        this.file = file;
        this.baseOffset = baseOffset;
    }

    int offsetEntries() {
        return offsetEntriesInFile;
    }

    int timeEntries() {
        return timeEntriesInFile;
    }

    /** Makes the next {@link #append} write the files from their beginning. */
    void resetCounts() {
        offsetEntriesInFile = 0;
        timeEntriesInFile = 0;
    }

    /** Returns the entries for the first {@code sizeBytes} of the log file, or null if they are missing or wrong. */
    @Nullable
    Indexes read(int sizeBytes) throws IOException {
        if (!disk.exists(stem + LogFiles.INDEX)) {
            return null;
        }
        OffsetIndex offsets = OffsetIndex.decode(LogFiles.read(disk, stem + LogFiles.INDEX), Integer.MAX_VALUE);
        TimeIndex times = TimeIndex.decode(LogFiles.read(disk, stem + LogFiles.TIME_INDEX));
        if (offsets == null || times == null) {
            log.warn("Rebuilding the indexes of {}: their entries are not in ascending order", file.path());
            return null;
        }
        Indexes loaded = new Indexes();
        loaded.offsets = offsets.upTo(sizeBytes);
        offsetEntriesInFile = loaded.offsets.count();
        int last = loaded.offsets.count() - 1;
        if (last >= 0
                && !isBatchAt(
                        loaded.offsets.position(last), baseOffset + loaded.offsets.relativeOffset(last), sizeBytes)) {
            log.warn("Rebuilding the indexes of {}: the last entry does not point to a batch", file.path());
            return null;
        }
        // Time index entries after the last offset index entry are dropped, because the scan of the log file adds them
        // again.
        loaded.times = last < 0 ? new TimeIndex() : times.upTo(loaded.offsets.relativeOffset(last));
        timeEntriesInFile = loaded.times.count();
        if (loaded.times.count() > 0) {
            loaded.maxTimestampMs = loaded.times.timestampMs(loaded.times.count() - 1);
            loaded.maxTimestampOffset = baseOffset + loaded.times.relativeOffset(loaded.times.count() - 1);
        }
        return loaded;
    }

    private boolean isBatchAt(int position, long lastOffset, int sizeBytes) throws IOException {
        BatchScanner scanner = new BatchScanner(file.pin(), BatchView.HEADER_BYTES);
        try {
            return scanner.open(position, sizeBytes).next() && scanner.batch().lastOffset() == lastOffset;
        } finally {
            file.unpin();
        }
    }

    /** Writes the entries that the files lack, up to the given counts. */
    void append(Indexes known, int offsetEntries, int timeEntries, boolean isForced) throws IOException {
        LogFiles.writeAt(
                disk,
                stem + LogFiles.TIME_INDEX,
                (long) timeEntriesInFile * TimeIndex.ENTRY_BYTES,
                known.times.encode(timeEntriesInFile, timeEntries),
                isForced);
        LogFiles.writeAt(
                disk,
                stem + LogFiles.INDEX,
                (long) offsetEntriesInFile * OffsetIndex.ENTRY_BYTES,
                known.offsets.encode(offsetEntriesInFile, offsetEntries),
                isForced);
        offsetEntriesInFile = offsetEntries;
        timeEntriesInFile = timeEntries;
    }

    /** Removes the entries for {@code fromPosition} and above. */
    void trim(int fromPosition) throws IOException {
        if (!disk.exists(stem + LogFiles.INDEX)) {
            return;
        }
        OffsetIndex offsets = OffsetIndex.decode(LogFiles.read(disk, stem + LogFiles.INDEX), Integer.MAX_VALUE);
        TimeIndex times = TimeIndex.decode(LogFiles.read(disk, stem + LogFiles.TIME_INDEX));
        OffsetIndex kept = offsets == null ? new OffsetIndex() : offsets.upTo(fromPosition);
        if (times == null || kept.count() == 0) {
            delete();
            return;
        }
        TimeIndex keptTimes = times.upTo(kept.relativeOffset(kept.count() - 1));
        LogFiles.writeAt(disk, stem + LogFiles.INDEX, 0, kept.encode(0, kept.count()), false);
        LogFiles.writeAt(disk, stem + LogFiles.TIME_INDEX, 0, keptTimes.encode(0, keptTimes.count()), false);
    }

    void delete() throws IOException {
        disk.delete(stem + LogFiles.INDEX);
        disk.delete(stem + LogFiles.TIME_INDEX);
    }
}
