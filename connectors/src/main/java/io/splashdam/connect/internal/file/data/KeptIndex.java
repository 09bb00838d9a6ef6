package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.IndexedHistory;
import org.jspecify.annotations.Nullable;

/** Keeps an index of a feed between two runs. It is used again only with the offsets and the topic that it was derived from. */
final class KeptIndex {
    /** An index of a service is built again without the expired records when it has at least this size, and has doubled. */
    private static final long MIN_OUTGROWN_SIZE = 1 << 20;

    private final String kind;
    private final int columns;
    private final DataFileOptions files;
    private final EventOffsets offsets;
    private final @Nullable IndexedHistory store;
    private final String beginning;

    /** @param kind names the format of the index */
    KeptIndex(String kind, int columns, DataFileOptions files, EventOffsets offsets) {
        this.kind = kind;
        this.columns = columns;
        this.files = files;
        this.offsets = offsets;
        this.store = files.context().history() instanceof IndexedHistory indexed
                        && !offsets.feed().isRereading()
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

    /** Returns the kept table, or null. */
    @Nullable
    DigestTable take() {
        return store == null ? null : store.directory().take(label(), columns);
    }

    /** Deletes the kept tables of all kinds, and returns an empty one. */
    DigestTable create() {
        return store == null ? new DigestTable(columns) : store.directory().create(columns);
    }

    /** Returns true if a table should be built again, because it may mostly consist of records that have expired. */
    boolean isOutgrown(long size, long builtSize) {
        return store != null
                && size > Math.max(MIN_OUTGROWN_SIZE, 2 * builtSize)
                && !beginning.equals(store.beginning());
    }

    /** Keeps a table for the present offsets. It is used again only if these have been committed. */
    void keep(DigestTable table) {
        if (store != null && !offsets.feed().version().isEmpty()) {
            store.directory().keep(label(), table);
        }
    }
}
