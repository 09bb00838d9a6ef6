package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.lines.LineRun;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows only which ids a feed has delivered, which is enough until an id returns. {@link KnownEvents} then takes its place, so a collision
 * of two hashes only costs time. Owned by one thread.
 *
 * <p>Ids that differ only in their last two digits share two entries, in which each id is a bit. Serial numbers thus need about one
 * byte each, and rarely miss the cache of the processor (docs/internals/design/files.md).
 */
final class SeenIds implements AutoCloseable {
    private static final int BITS = 0;
    private static final int IDS_PER_ENTRY = 50;

    private final KeptIndex kept;
    private final DigestTable table;
    private final LineDigests line;
    private final long keptSize;
    private final long builtSize;
    private long addedIds;
    private boolean isSized;
    private boolean mayBeKept = true;

    /** The entry and the bit of the line that was examined last. The slot of the entry is missing until it has an id. */
    private Digest entry = Digest.of(0, 0);

    private long slot = DigestTable.MISSING;
    private long bit;

    private SeenIds(DataFileOptions files, EventOffsets offsets) {
        this.kept = new KeptIndex("ids 1", 1, files, offsets);
        DigestTable taken = kept.take();
        this.table = taken == null ? kept.create() : taken;
        this.line = files.lineDigests();
        this.keptSize = table.size();
        if (taken == null && offsets.lastReading() > 0) {
            files.context().history().read(0, record -> offsets.markOf(record) < 0 || addStored(record));
        }
        this.builtSize = table.size();
    }

    /**
     * Returns null if the feed needs its {@link KnownEvents}, because an id has returned or is missing. It may read the topic, unless the
     * feed has never read a file.
     */
    static @Nullable SeenIds open(DataFileOptions files, EventOffsets offsets) {
        if (files.ids().columns().isEmpty()
                || offsets.feed().isRereading()
                || offsets.hasOverlapped()
                || KnownEvents.keptIndex(files, offsets).exists()) {
            return null;
        }
        var seen = new SeenIds(files, offsets);
        if (!seen.mayBeKept) {
            seen.close();
            return null;
        }
        return seen;
    }

    private boolean addStored(SourceRecord record) {
        mayBeKept &= isNew(record);
        add();
        return mayBeKept;
    }

    /** Returns true if a line has an id that the topic does not have. */
    boolean isNew(SourceRecord record) {
        byte[][] id = line.readId(record);
        if (id == null) {
            return false;
        }
        long hash = 0;
        for (int i = 0; i < id.length - 1; i++) {
            hash = LineDigests.hash(hash, id[i], 0, id[i].length);
        }
        byte[] last = id[id.length - 1];
        int number = lastTwoDigits(last);
        hash = LineDigests.hash(hash, last, 0, number < 0 ? last.length : last.length - 2);
        Digest next = Digest.of(hash, Math.max(0, number) / IDS_PER_ENTRY);
        if (slot == DigestTable.MISSING || next.high() != entry.high() || next.low() != entry.low()) {
            entry = next;
            slot = table.find(next);
        }
        bit = 1L << (number < 0 ? IDS_PER_ENTRY : number % IDS_PER_ENTRY);
        return slot == DigestTable.MISSING || (table.get(slot, BITS) & bit) == 0;
    }

    /** Returns a number from 0 to 99, or else -1. */
    private static int lastTwoDigits(byte[] id) {
        int tens = id.length < 2 ? -1 : id[id.length - 2] - '0';
        int ones = id.length < 2 ? -1 : id[id.length - 1] - '0';
        return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 ? 10 * tens + ones : -1;
    }

    /** Notes that the topic has got the line that was examined last. */
    void add() {
        addedIds++;
        slot = slot == DigestTable.MISSING ? table.add(entry) : slot;
        table.set(slot, BITS, table.get(slot, BITS) | bit);
    }

    /** Adds the ids of a run up to the first one that is not new. Returns their number. */
    int addWhileNew(LineRun run) {
        int count = 0;
        while (count < run.count() && isNew(recordOf(run, count))) {
            add();
            count++;
        }
        return count;
    }

    /** Takes back the ids that {@link #addWhileNew} has added, because their lines are offered again one by one. */
    void remove(LineRun run, int count) {
        for (int index = 0; index < count; index++) {
            // This also finds the slot and the bit.
            if (!isNew(recordOf(run, index))) {
                table.set(slot, BITS, table.get(slot, BITS) & ~bit);
                addedIds--;
            }
        }
    }

    private static SourceRecord recordOf(LineRun run, int index) {
        return SourceRecord.of(run.copyOfKey(index), run.copyOfValue(index));
    }

    /** Makes room for further ids, if they are as dense as those that have been added. Only the first call that can tell has an effect. */
    void expect(LongSupplier lines) {
        if (!isSized && addedIds > 0) {
            isSized = true;
            slot = DigestTable.MISSING;
            double entriesPerId = (double) (table.size() - keptSize) / addedIds;
            table.reserve(table.size() + Math.round(entriesPerId * lines.getAsLong()));
        }
    }

    boolean isOutgrown() {
        return kept.isOutgrown(table.size(), builtSize);
    }

    /** Lets {@link #close} delete the index. */
    void discard() {
        mayBeKept = false;
    }

    @Override
    public void close() {
        if (mayBeKept) {
            kept.keep(table);
        }
        table.close();
    }
}
