package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the journal entries that recovery needs, and the signs of entries that are lost.
 *
 * <p>The scan checks each position where an entry may begin, so it also finds entries after an invalid one. An entry is
 * only written after the previous one has been forced, so a crash cannot have torn that one: the file is damaged. An
 * invalid last entry may be either torn or damaged, unless the {@link LastHeader} tells.
 */
public final class JournalScan {
    private final Disk disk;
    private final JournalEntry.Origin origin;
    private final long covered;
    private final TreeMap<Long, ScannedEntry> validEntries = new TreeMap<>();
    private final List<Remnant> remnants = new ArrayList<>();
    private @Nullable JournalEntry lastForced;
    private long newestSequence;
    private int newestFile;
    private int newestEnd;

    /** Holds the place and size of an entry whose header is valid. */
    public record ScannedEntry(long sequence, JournalEntry.EntryPosition place, int bytes) {}

    /** Holds the fields of what looks like an entry, but is not valid. */
    private record Remnant(
            JournalEntry.EntryPosition place,
            boolean hasMagic,
            long journalId,
            long generation,
            long sequence,
            long forced) {
        boolean resembles(JournalEntry.Origin origin, long expected) {
            return Stream.of(
                                    hasMagic,
                                    journalId == origin.journalId(),
                                    generation == origin.generation(),
                                    sequence == expected,
                                    forced == expected - 1)
                            .filter(isEqual -> !isEqual)
                            .count()
                    <= 1;
        }
    }

    private JournalScan(Disk disk, JournalEntry.Origin origin, long covered) {
        this.disk = disk;
        this.origin = origin;
        this.covered = covered;
    }

    /** Scans the journal for the entries after {@code covered}. */
    public static JournalScan read(Disk disk, JournalEntry.Origin origin, long covered) throws IOException {
        JournalScan scan = new JournalScan(disk, origin, covered);
        for (int index : fileIndexes(disk)) {
            scan.scan(index);
        }
        scan.lastForced = LastHeader.read(disk, origin);
        if (scan.lastForced != null) {
            scan.add(scan.lastForced);
        }
        return scan;
    }

    /** Returns the id of the journal according to any valid header, or {@code otherwise} if it has none. */
    public static long findJournalId(Disk disk, long otherwise) throws IOException {
        ByteBuffer copy = LogFiles.read(disk, LastHeader.PATH);
        if (JournalEntry.isHeaderValid(copy, 0)) {
            return copy.getLong(JournalEntry.JOURNAL_ID_AT);
        }
        for (int index : fileIndexes(disk)) {
            ByteBuffer bytes = LogFiles.read(disk, JournalFiles.path(index));
            for (int at = 0; at + JournalEntry.HEADER_BYTES <= bytes.limit(); at += Journal.ALIGNMENT_BYTES) {
                var claimed = new JournalEntry.Origin(
                        bytes.getLong(at + JournalEntry.JOURNAL_ID_AT), bytes.getLong(at + JournalEntry.GENERATION_AT));
                if (JournalEntry.decode(bytes, at, new JournalEntry.EntryPosition(index, at), claimed) != null) {
                    return claimed.journalId();
                }
            }
        }
        return otherwise;
    }

    private static List<Integer> fileIndexes(Disk disk) throws IOException {
        return disk.list(JournalFiles.DIRECTORY).stream()
                .filter(name -> name.endsWith(JournalFiles.ENDING))
                .map(name -> Integer.parseInt(name.substring(0, name.indexOf('.'))))
                .toList();
    }

    private void scan(int index) throws IOException {
        ByteBuffer bytes = LogFiles.read(disk, JournalFiles.path(index));
        int step = Journal.ALIGNMENT_BYTES;
        for (int at = 0; at + JournalEntry.HEADER_BYTES <= bytes.limit(); at += step) {
            if (bytes.getInt(at) == JournalEntry.MAGIC
                    || bytes.getLong(at + JournalEntry.JOURNAL_ID_AT) == origin.journalId()) {
                at += (examine(bytes, new JournalEntry.EntryPosition(index, at)) - 1) / step * step;
            }
        }
    }

    /** Returns the number of bytes that cannot contain a further entry. */
    private int examine(ByteBuffer bytes, JournalEntry.EntryPosition place) {
        int at = place.position();
        JournalEntry entry = JournalEntry.decode(bytes, at, place, origin);
        if (entry == null) {
            long generation = bytes.getLong(at + JournalEntry.GENERATION_AT);
            if (generation == origin.generation() || !JournalEntry.isHeaderValid(bytes, at)) {
                remnants.add(new Remnant(
                        place,
                        bytes.getInt(at) == JournalEntry.MAGIC,
                        bytes.getLong(at + JournalEntry.JOURNAL_ID_AT),
                        generation,
                        bytes.getLong(at + JournalEntry.SEQUENCE_AT),
                        bytes.getLong(at + JournalEntry.FORCED_AT)));
            }
            return JournalEntry.HEADER_BYTES;
        }
        add(entry);
        return entry.sequence() <= covered ? JournalEntry.HEADER_BYTES : entry.bytes();
    }

    private void add(JournalEntry entry) {
        if (entry.sequence() > newestSequence) {
            newestSequence = entry.sequence();
            newestFile = entry.place().file();
            newestEnd = entry.place().position() + entry.bytes();
        }
        if (entry.sequence() > covered) {
            validEntries.put(entry.sequence(), new ScannedEntry(entry.sequence(), entry.place(), entry.bytes()));
        }
    }

    /** Returns whether all forces of an entry are known to have succeeded, so that no crash can have torn it. */
    public boolean isForced(long sequence) {
        return sequence < newestSequence || (lastForced != null && sequence == lastForced.sequence());
    }

    /** Returns the entries whose headers are valid, in order. A gap between their sequence numbers is damage. */
    public List<ScannedEntry> entries() {
        return List.copyOf(validEntries.values());
    }

    /** Returns why an entry may have followed the last valid one, or null if nothing indicates that. */
    public @Nullable String findLostEnd(LogDirectoryConfig config) throws IOException {
        long expected = Math.max(covered, newestSequence) + 1;
        for (Remnant each : remnants) {
            if (each.resembles(origin, expected)) {
                return "entry " + expected + " at position " + each.place().position() + " of "
                        + JournalFiles.path(each.place().file()) + " is torn or damaged";
            }
        }
        // A file has its full size before it is used. The next one is still being prepared while this one is almost
        // empty.
        boolean isFilling = newestEnd > Journal.fileBytes(config) / 2;
        for (int index : List.of(newestFile, (newestFile + (isFilling ? 1 : 0)) % config.journalFiles())) {
            if (disk.size(JournalFiles.path(index)) < Journal.fileBytes(config)) {
                return JournalFiles.path(index) + " is missing or incomplete";
            }
        }
        return null;
    }

    /** Reads an entry that the scan has found. */
    public JournalEntry load(ScannedEntry found) throws IOException {
        if (lastForced != null && lastForced.sequence() == found.sequence()) {
            return lastForced;
        }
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
