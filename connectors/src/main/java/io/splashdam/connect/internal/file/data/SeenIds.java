package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.IdSet;
import io.splashdam.pipeline.internal.lines.LineRun;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows only which ids a source has delivered, which is enough until an id returns. {@link KnownEvents} or a {@link MirrorCheck} then
 * decides, so a collision of two hashes only costs time. Owned by one thread.
 */
final class SeenIds implements AutoCloseable {
    private final KeptIndex kept;
    private final IdSet table = new IdSet();
    private final LineDigests line;
    private final long keptSize;
    private final long builtSize;
    private long addedIds;
    private boolean isSized;
    private boolean mayBeKept = true;

    /** The entry of the line that was examined last. */
    private long entry;

    /** The entries of the last run. */
    private long[] entries = {};

    private SeenIds(DataFileOptions files, EventOffsets offsets) {
        // A feed cannot use the index of a mirror, which lacks the records of the files whose edits were accepted.
        this.kept = new KeptIndex(files.isMirror() ? "ids of a mirror 2" : "ids 3", files, offsets);
        this.line = files.lineDigests();
        boolean wasKept = kept.take(table);
        this.keptSize = table.size();
        if (!wasKept) {
            kept.create(table);
        }
        if (!wasKept && offsets.lastReading() > 0 && !offsets.feed().isMirrorBeginningAgain()) {
            files.context().history().read(0, record -> {
                long mark = offsets.markOf(record);
                return mark < 0 || !offsets.feed().isCurrent(mark) || addStored(record);
            });
        }
        this.builtSize = table.size();
    }

    /**
     * Returns null if an id has returned or is missing. It may read the topic, unless the source has never read a file.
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
        if (mayBeKept) {
            add();
        }
        return mayBeKept;
    }

    /** Returns true if a line has an id that the topic does not have. */
    boolean isNew(SourceRecord record) {
        byte[] value = Objects.requireNonNullElse(record.value(), new byte[0]);
        entry = line.readEntry(value, 0, value.length, record.key());
        return entry != IdSet.NO_ID && !table.contains(entry);
    }

    /** Notes that the topic has got the line that was examined last. */
    void add() {
        addedIds++;
        table.add(entry);
    }

    /** Adds the ids of a run up to the first one that is not new. Returns their number. */
    int addWhileNew(LineRun run) {
        entries = entries.length < run.count() ? new long[run.count()] : entries;
        for (int i = 0; i < run.count(); i++) {
            // The key of such a line is a part of its value.
            entries[i] = line.readEntry(run.bytes(), run.valueAt(i), run.valueAt(i) + run.valueBytes(i), null);
        }
        int count = table.addWhileNew(entries, run.count());
        addedIds += count;
        return count;
    }

    /** Takes back the ids that {@link #addWhileNew} has just added, because their lines are offered again one by one. */
    void remove(int count) {
        for (int i = 0; i < count; i++) {
            table.remove(entries[i]);
        }
        addedIds -= count;
    }

    /** Makes room for further ids, if they are as dense as those that have been added. Only the first call that can tell has an effect. */
    void expect(LongSupplier lines) {
        if (!isSized && addedIds > 0) {
            isSized = true;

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
