package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Keeps the offset index and the time index of a segment on the disk. The files may lag behind the {@link Indexes} in
 * memory. The counts of their entries are guarded by the lock of the {@link Segment}.
 *
 * <p>Kafka's formats have no checksums. A third file therefore has eight bytes for each entry of the offset index: the
 * {@linkplain Digests digest} of the segment at that position, and a digest of all three files up to that entry.
 */
final class IndexFiles {
    private static final int DIGEST_ENTRY_BYTES = 8;

    private final Disk disk;
    private final String stem;
    private final long baseOffset;
    private int offsetEntriesInFile;
    private int timeEntriesInFile;

    IndexFiles(Disk disk, String stem, long baseOffset) {
        this.disk = disk;
        this.stem = stem;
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

    /** Returns the entries for the first {@code sizeBytes} of the log file, up to the first missing or damaged one. */
    Indexes read(int sizeBytes) throws IOException {
        ByteBuffer offsets = LogFiles.read(disk, stem + LogFiles.INDEX);
        ByteBuffer times = LogFiles.read(disk, stem + LogFiles.TIME_INDEX);
        ByteBuffer digests = LogFiles.read(disk, stem + LogFiles.DIGESTS);
        Indexes loaded = new Indexes();
        int check = Digests.NONE;
        while (offsets.remaining() >= OffsetIndex.ENTRY_BYTES && digests.remaining() >= DIGEST_ENTRY_BYTES) {
            int relativeOffset = offsets.getInt();
            int position = offsets.getInt();
            int digest = digests.getInt();
            // At most one time entry was added together with this one.
            boolean hasTime = times.remaining() >= TimeIndex.ENTRY_BYTES
                    && times.getInt(times.position() + Long.BYTES) < relativeOffset;
            long timestampMs = hasTime ? times.getLong() : Segment.NO_TIMESTAMP;
            int timeOffset = hasTime ? times.getInt() : 0;
            check = Digests.add(check, relativeOffset, position, digest, timestampMs, timeOffset);
            if (check != digests.getInt() || position >= sizeBytes) {
                break;
            }
            loaded.offsets.add(relativeOffset, position, digest);
            if (hasTime) {
                loaded.maxTimestampMs = timestampMs;
                loaded.maxTimestampOffset = baseOffset + timeOffset;
                loaded.addTimeEntry(baseOffset);
            }
        }
        offsetEntriesInFile = loaded.offsets.count();
        timeEntriesInFile = loaded.times.count();
        return loaded;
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
        LogFiles.writeAt(
                disk,
                stem + LogFiles.DIGESTS,
                (long) offsetEntriesInFile * DIGEST_ENTRY_BYTES,
                encodeDigests(known, offsetEntries, timeEntries),
                isForced);
        offsetEntriesInFile = offsetEntries;
        timeEntriesInFile = timeEntries;
    }

    private ByteBuffer encodeDigests(Indexes known, int offsetEntries, int timeEntries) {
        ByteBuffer bytes = ByteBuffer.allocate((offsetEntries - offsetEntriesInFile) * DIGEST_ENTRY_BYTES);
        OffsetIndex offsets = known.offsets;
        int check = Digests.NONE;
        int time = 0;
        for (int entry = 0; entry < offsetEntries; entry++) {
            int relativeOffset = offsets.relativeOffset(entry);
            boolean hasTime = time < timeEntries && known.times.relativeOffset(time) < relativeOffset;
            long timestampMs = hasTime ? known.times.timestampMs(time) : Segment.NO_TIMESTAMP;
            int timeOffset = hasTime ? known.times.relativeOffset(time++) : 0;
            check = Digests.add(
                    check, relativeOffset, offsets.position(entry), offsets.digest(entry), timestampMs, timeOffset);
            if (entry >= offsetEntriesInFile) {
                bytes.putInt(offsets.digest(entry)).putInt(check);
            }
        }
        return bytes.flip();
    }

    /** Removes the entries for {@code fromPosition} and above. */
    void trim(int fromPosition) throws IOException {
        Indexes kept = read(fromPosition);
        if (offsetEntriesInFile == 0) {
            delete();
        } else {
            append(kept, offsetEntriesInFile, timeEntriesInFile, false);
        }
    }

    void delete() throws IOException {
        disk.delete(stem + LogFiles.INDEX);
        disk.delete(stem + LogFiles.TIME_INDEX);
        disk.delete(stem + LogFiles.DIGESTS);
    }
}
