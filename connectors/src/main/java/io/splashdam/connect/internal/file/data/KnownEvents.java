package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.Digester;
import java.util.BitSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Knows the events that a feed has delivered. It is derived from the topic, and is kept between runs. Owned by one thread.
 *
 * <p>If the lines have ids, it maps each id to the content and the mark of its line. Otherwise it only has the lines, their keys and any ids, so
 * that the source can ask when one of them returns.
 */
final class KnownEvents implements AutoCloseable {
    private static final int CONTENT = 0;
    private static final int MARK = 1;
    private static final int OUTLINE = 2;
    static final int COLUMNS = 3;

    /** These entries stand for facts about all lines. */
    private static final Digest HAS_NO_IDS = Digest.of(0, 1);

    private static final Digest KEYS_REPEAT = Digest.of(0, 2);

    /** Says what a line is. */
    enum Verdict {
        NEW,
        /** The topic has the line, possibly with other columns that nothing reads, or the user has chosen to keep another version of it. */
        KNOWN,
        /** The topic has another line with this id. */
        CORRECTED,
        /** The line has no id, although the other lines have one. */
        LACKS_ID,
        /** Its file has had this id before, so an undeclared column {@code id} may not identify events. */
        REPEATS_ID
    }

    private final DataFileOptions files;
    private final EventOffsets offsets;
    private final LineDigests line;
    private final Digester digester = new Digester();
    private final Set<Long> accepted;
    private final KeptIndex index;
    private final DigestTable table = new DigestTable(COLUMNS);
    private final long builtSize;

    /** The number of entries that say how many records of a reading are missing. */
    private long missingCount;

    private boolean hasIds = true;
    private boolean mayBeKept;
    private @Nullable Digest id;
    private long knownMark;
    private long knownContent;

    /** @param isOfSource false for a review, which returns a kept index as it was, and keeps no new one */
    KnownEvents(DataFileOptions files, EventOffsets offsets, boolean isOfSource) {
        this.files = files;
        this.offsets = offsets;
        this.line = files.lineDigests();
        line.setReadColumns(files.readers().columns());
        this.accepted = offsets.feed().acceptedLines();
        this.index = keptIndex(files, offsets);
        boolean wasKept = index.take(table);
        if (wasKept) {
            hasIds = table.find(HAS_NO_IDS) == DigestTable.MISSING;
        } else {
            if (isOfSource) {
                index.create(table);
            }
            readTopic();
        }
        this.mayBeKept = wasKept || isOfSource;
        this.builtSize = table.size();
    }

    static KeptIndex keptIndex(DataFileOptions files, EventOffsets offsets) {
        return new KeptIndex("events 3 " + files.readers().columns(), files, offsets);
    }

    private void readTopic() {
        RecordIds held = new RecordIds(offsets.readings().values().stream()
                .flatMap(reading -> reading.held().stream())
                .toList());
        BitSet found = new BitSet();
        readTopic(held, found);
        if (!hasIds) {
            readTopic(held, found);
        }
        for (Reading reading : offsets.readings().values()) {
            long count = held.countMissing(new RecordIds(reading.held()), found);
            if (count > 0) {
                table.set(table.add(missingKeyOf(reading)), CONTENT, count);
                missingCount++;
            }
        }
    }

    /** Ends as soon as it turns out that the lines have no ids. */
    private void readTopic(RecordIds held, BitSet found) {
        boolean hadIds = hasIds;
        files.context().history().read(0, record -> {
            long mark = offsets.markOf(record);
            if (mark >= 0 && offsets.feed().isCurrent(mark) && addStored(record, mark) && held.indexOf(mark) >= 0) {
                found.set(Math.toIntExact(held.indexOf(mark)));
            }
            return hasIds == hadIds;
        });
    }

    /** Returns false if a later line cannot be compared with this record. */
    private boolean addStored(SourceRecord record, long mark) {
        id = line.read(record);
        long slot = hasIds && id != null ? table.find(id) : DigestTable.MISSING;
        long other = slot == DigestTable.MISSING ? -1 : table.get(slot, MARK);
        boolean contradicts =
                other >= 0 && other != mark && (Span.readingOf(other) == Span.readingOf(mark) || !isSame(table, slot));
        if (hasIds && !files.ids().isDeclared() && (id == null || contradicts)) {
            giveUpIds();
            return false;
        }
        if (other < mark) {
            add(record, mark);
        }
        return id != null || !hasIds;
    }

    /** Forgets all events, and knows only lines and keys from now on. */
    void giveUpIds() {
        table.close();
        table.add(HAS_NO_IDS);
        hasIds = false;
    }

    /** Returns false if the source has no declared id, and its lines have none either. */
    boolean hasIds() {
        return hasIds;
    }

    /** Returns the number of records that the file of a reading holds, and that no line can be compared with. */
    long missingOf(Reading reading) {
        long slot = table.find(missingKeyOf(reading));
        return slot == DigestTable.MISSING ? 0 : table.get(slot, CONTENT);
    }

    private static Digest missingKeyOf(Reading reading) {
        return Digest.of(reading.number(), 3);
    }

    /**
     * Examines a line.
     *
     * @param reading the number of the reading of its file
     * @param ahead further events, which the topic does not have yet
     */
    Verdict judge(SourceRecord record, long reading, @Nullable DigestTable ahead) {
        id = line.read(record);
        if (id == null && hasIds && !files.ids().isDeclared() && isEmpty(ahead)) {
            giveUpIds();
        }
        if (!hasIds) {
            return Verdict.NEW;
        }
        if (id == null) {
            return Verdict.LACKS_ID;
        }
        long slot = table.find(id);
        if (slot != DigestTable.MISSING || ahead == null) {
            return compare(record, reading, table, slot);
        }
        return compare(record, reading, ahead, ahead.find(id));
    }

    private boolean isEmpty(@Nullable DigestTable ahead) {
        return table.size() == missingCount && (ahead == null || ahead.size() == 0);
    }

    private Verdict compare(SourceRecord record, long reading, DigestTable events, long slot) {
        if (slot == DigestTable.MISSING) {
            return Verdict.NEW;
        }
        knownMark = events.get(slot, MARK);
        if (!files.ids().isDeclared() && Span.readingOf(knownMark) == reading) {
            return Verdict.REPEATS_ID;
        }
        knownContent = events.get(slot, CONTENT);
        return isSame(events, slot) || isAmong(accepted, record, line.content()) ? Verdict.KNOWN : Verdict.CORRECTED;
    }

    private boolean isSame(DigestTable events, long slot) {
        return events.get(slot, CONTENT) == line.content()
                || LineDigests.differOnlyInUnreadColumns(events.get(slot, OUTLINE), line.outline());
    }

    /** Earlier releases have listed the accepted lines by the hashes of their bytes. */
    static boolean isAmong(Set<Long> accepted, SourceRecord record, long content) {
        return !accepted.isEmpty()
                && (accepted.contains(content) || accepted.contains(ContentChecksum.hash(record.value())));
    }

    /** Returns the digests of the line that was judged last. */
    LineDigests line() {
        return line;
    }

    /** Returns the id of the line that was judged last. */
    @Nullable
    Digest id() {
        return id;
    }

    /** Returns the mark of the record that has the id of the line that was judged last. */
    long knownMark() {
        return knownMark;
    }

    /** Returns the hash of the content of that record. */
    long knownContent() {
        return knownContent;
    }

    /** Notes that the topic has got the line that was judged last. */
    void add(SourceRecord record, long mark) {
        if (hasIds) {
            addTo(table, mark);
            return;
        }
        table.add(Digest.of(line.content(), 0));
        if (id != null) {
            table.add(id);
        }
        if (table.find(KEYS_REPEAT) == DigestTable.MISSING && !addKey(record, table)) {
            table.add(KEYS_REPEAT);
        }
    }

    /** Adds the event that was judged last to a table. */
    void addTo(DigestTable events, long mark) {
        if (id != null) {
            long slot = events.add(id);
            events.set(slot, CONTENT, line.content());
            events.set(slot, MARK, mark);
            events.set(slot, OUTLINE, line.outline());
        }
    }

    /** Adds the key of a record to a table. Returns false if it has none, or the table has it already. */
    boolean addKey(SourceRecord record, DigestTable keys) {
        long size = keys.size();
        if (record.key() != null) {
            keys.add(digester.add(record.key()).finish());
        }
        return keys.size() > size;
    }

    /** Returns true if lines have no ids, and the topic has one that equals the line that was judged last. */
    boolean hasLine() {
        return table.find(Digest.of(line.content(), 0)) != DigestTable.MISSING;
    }

    /** Returns true if the topic has a line with the id of the line that was judged last, although ids are missing or repeat. */
    boolean hasId() {
        return id != null && table.find(id) != DigestTable.MISSING;
    }

    /** Returns true if lines have no ids, the topic has the key of a record, and no key occurs twice in it. */
    boolean hasUniqueKey(SourceRecord record) {
        return table.find(KEYS_REPEAT) == DigestTable.MISSING
                && table.find(digester.add(record.key()).finish()) != DigestTable.MISSING;
    }

    /** Returns true if the index should be built again, because it may mostly consist of records that have expired. */
    boolean isOutgrown() {
        return index.isOutgrown(table.size(), builtSize);
    }

    /** Makes room for this many events in all. */
    void expect(long lines) {
        table.reserve(lines);
    }

    /** Lets {@link #close} delete the index. */
    void discard() {
        mayBeKept = false;
    }

    @Override
    public void close() {
        if (mayBeKept) {
            index.keep(table);
        }
        table.close();
    }
}
