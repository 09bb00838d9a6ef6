package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.internal.index.IndexedHistory;
import io.splashdam.pipeline.internal.index.SlotTable;
import org.jspecify.annotations.Nullable;

/** Keeps an index of events between two runs. It is used again only with the offsets and the topic that it was derived from. */
final class KeptIndex {
    /** An index of a service is built again without the expired records when it has at least this size, and has doubled. */
    private static final long MIN_OUTGROWN_SIZE = 1 << 20;

    private final String kind;

    private final DataFileOptions files;
    private final EventOffsets offsets;
    private final @Nullable IndexedHistory store;
    private final String beginning;

    /** @param kind names the format of the index */
    KeptIndex(String kind, DataFileOptions files, EventOffsets offsets) {
        this.kind = kind;

        this.files = files;
        this.offsets = offsets;
        this.store = files.context().history() instanceof IndexedHistory indexed
                        && !offsets.feed().isRereading()
                        && !offsets.feed().isMirrorBeginningAgain()
                ? indexed
                : null;
        this.beginning = store == null ? "" : store.beginning();
    }

    private String label() {
        return String.join(
                "\n",
                kind,
                offsets.feed().version(),
                beginning,
                files.ids().toString(),
                files.format().key(),
                files.fileNameField());
    }

    boolean exists() {
        return store != null && store.directory().has(label());
    }

    /** Gives an empty table the kept content. Returns false if there is none. */
    boolean take(SlotTable empty) {
        return store != null && store.directory().take(label(), empty);
    }

    /** Deletes the kept tables of all kinds, and lets an empty table take their place. */
    void create(SlotTable empty) {
        if (store != null) {
            store.directory().create(empty);
        }
    }

    /** Returns true if a table should be built again, because it may mostly consist of records that have expired. */
    boolean isOutgrown(long size, long builtSize) {
        return store != null
                && size > Math.max(MIN_OUTGROWN_SIZE, 2 * builtSize)
                && !beginning.equals(store.beginning());
    }

    /** Keeps a table for the present offsets. It is used again only if these have been committed. */
    void keep(SlotTable table) {
        if (store != null && !offsets.feed().version().isEmpty()) {
            store.directory().keep(label(), table);
        }
    }
}
