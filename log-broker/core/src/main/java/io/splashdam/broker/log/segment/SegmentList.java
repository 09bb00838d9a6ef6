package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Keeps the file {@code segment-list}, with which recovery notices that a segment or a transaction index is missing or
 * has changed. It has a line for each {@link Entry}, and is written before a checkpoint. The checkpoint itself
 * describes the active segment, so a log with one segment and no aborted transaction needs no file.
 *
 * <p>Guarded by the lock of the checkpointer.
 */
public final class SegmentList {
    public static final String FILE = "segment-list";

    private final Disk disk;
    private final String directory;
    private List<Entry> written;

    /** Describes a segment with its {@linkplain Digests digest} and that of its transaction index. */
    public record Entry(long baseOffset, int sizeBytes, int digest, int abortsDigest) {
        /** The size of a segment that was still active. */
        public static final int ACTIVE = -1;

        /** Describes a segment that does not change any more. */
        public static Entry of(Segment rolled) {
            return new Entry(
                    rolled.baseOffset(),
                    rolled.sizeBytes(),
                    rolled.digest(),
                    rolled.transactions().digest());
        }

        String encode() {
            return baseOffset + " " + sizeBytes + " " + digest + " " + abortsDigest + "\n";
        }

        static Entry decode(String line) {
            String[] words = line.split(" ", -1);
            return new Entry(
                    Long.parseLong(words[0]),
                    Integer.parseInt(words[1]),
                    Integer.parseInt(words[2]),
                    Integer.parseInt(words[3]));
        }
    }

    /** Creates the list of a log whose file has these entries. */
    public SegmentList(Disk disk, String directory, Collection<Entry> written) {
        this.disk = disk;
        this.directory = directory;
        this.written = List.copyOf(written);
    }

    /** Returns the entries by their base offsets. There are none if the file is missing or damaged. */
    public static NavigableMap<Long, Entry> read(Disk disk, String directory) throws IOException {
        NavigableMap<Long, Entry> entries = new TreeMap<>();
        LogFiles.readDerived(disk, directory + '/' + FILE)
                .lines()
                .map(Entry::decode)
                .forEach(each -> entries.put(each.baseOffset(), each));
        return entries;
    }

    /** Returns true if the checksum of an existing file does not match. An intact file can have no entries too. */
    public static boolean isDamaged(Disk disk, String directory) throws IOException {
        return CheckedText.decode(LogFiles.read(disk, directory + '/' + FILE)) == null;
    }

    /** Writes the file if these segments differ from it. Their transaction indexes must have been written. */
    public void update(Segment[] all) throws IOException {
        List<Entry> entries = new ArrayList<>(all.length);
        for (int i = 0; i + 1 < all.length; i++) {
            entries.add(Entry.of(all[i]));
        }
        Segment active = all[all.length - 1];
        if (active.transactions().digest() != Digests.NONE) {
            entries.add(new Entry(
                    active.baseOffset(),
                    Entry.ACTIVE,
                    Digests.NONE,
                    active.transactions().digest()));
        }
        if (!entries.equals(written)) {
            // If the write fails, the content of the file is not known.
            written = List.of(new Entry(-1, 0, 0, 0));
            write(disk, directory, entries);
            written = entries;
        }
    }

    /** Replaces the file. Returns when it is on the disk, together with all names in the directory. */
    static void write(Disk disk, String directory, Collection<Entry> entries) throws IOException {
        StringBuilder lines = new StringBuilder();
        entries.forEach(each -> lines.append(each.encode()));
        LogFiles.replace(disk, directory + '/' + FILE, CheckedText.encode(lines.toString()));
        disk.forceDirectory(directory);
    }
}
