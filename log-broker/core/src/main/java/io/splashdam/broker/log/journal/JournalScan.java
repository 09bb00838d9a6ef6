package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Finds the journal entries that recovery needs, and distinguishes a torn last entry from damage.
 *
 * <p>The scan checks each position where an entry may begin, so it also finds entries after an invalid one. If a valid
 * later entry states that the invalid one had been forced, a crash cannot have torn it, so the file is damaged.
 */
public final class JournalScan {
    private final Disk disk;
    private final JournalEntry.Origin origin;
    private final long covered;
    private final TreeMap<Long, ScannedEntry> validEntries = new TreeMap<>();

    /**
     * Holds the place and size of a valid entry, and the sequence number that was known to be forced when it was
     * written.
     */
    public record ScannedEntry(JournalEntry.EntryPosition place, int bytes, long forced) {}

    private JournalScan(Disk disk, JournalEntry.Origin origin, long covered) {
        this.disk = disk;
        this.origin = origin;
        this.covered = covered;
    }

    /**
     * Returns the valid entries after {@code covered} in order, up to the first one that is missing or invalid.
     *
     * @throws CorruptLogException if that one had been durable
     */
    public static List<ScannedEntry> read(Disk disk, JournalEntry.Origin origin, long covered) throws IOException {
        JournalScan scan = new JournalScan(disk, origin, covered);
        for (String name : disk.list(JournalFiles.DIRECTORY)) {
            scan.scan(name);
        }
        return scan.run();
    }

    private void scan(String name) throws IOException {
        int index = Integer.parseInt(name.substring(0, name.indexOf('.')));
        ByteBuffer bytes = LogFiles.read(disk, JournalFiles.DIRECTORY + '/' + name);
        int at = 0;
        while (at + JournalEntry.HEADER_BYTES <= bytes.limit()) {
            int step = Journal.ALIGNMENT_BYTES;
            if (JournalEntry.isPlausible(bytes, at) && JournalEntry.sequenceAt(bytes, at) > covered) {
                JournalEntry.EntryPosition place = new JournalEntry.EntryPosition(index, at);
                JournalEntry entry = JournalEntry.decode(bytes, at, place, origin);
                if (entry != null) {
                    validEntries.put(entry.sequence(), new ScannedEntry(place, entry.bytes(), entry.forced()));
                    step = (entry.bytes() + step - 1) / step * step;
                }
            }
            at += step;
        }
    }

    private List<ScannedEntry> run() throws CorruptLogException {
        List<ScannedEntry> run = new ArrayList<>();
        long sequence = covered + 1;
        for (ScannedEntry found = validEntries.get(sequence); found != null; found = validEntries.get(++sequence)) {
            run.add(found);
        }
        for (ScannedEntry later : validEntries.tailMap(sequence).values()) {
            if (later.forced() >= sequence) {
                ScannedEntry last = run.isEmpty()
                        ? new ScannedEntry(new JournalEntry.EntryPosition(0, 0), 0, 0)
                        : run.get(run.size() - 1);
                throw new CorruptLogException(
                        JournalFiles.path(last.place().file()),
                        last.place().position() + (long) last.bytes(),
                        "expected entry " + sequence
                                + " after this position, which had been forced to the disk, but it is missing or "
                                + "damaged. Restore the data directory, or give up what was written after the last "
                                + "checkpoint");
            }
        }
        return run;
    }

    /** Reads an entry that the scan has found to be valid. */
    public static JournalEntry load(Disk disk, JournalEntry.Origin origin, ScannedEntry found) throws IOException {
        String path = JournalFiles.path(found.place().file());
        try (DiskFile file = disk.open(path)) {
            ByteBuffer bytes = ByteBuffer.allocate(found.bytes());
            file.readFully(found.place().position(), bytes);
            JournalEntry entry = JournalEntry.decode(bytes.flip(), 0, found.place(), origin);
            if (entry == null) {
                throw new CorruptLogException(
                        path, found.place().position(), "an entry was valid when first read, but is now damaged");
            }
            return entry;
        }
    }
}
