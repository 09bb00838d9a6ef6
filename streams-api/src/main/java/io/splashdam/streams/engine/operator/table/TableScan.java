package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.store.KeyReader;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.VersionedStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.topology.TableUse;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a table, one of its stores after the other, and in the order of their keys. Owned by the task's thread. */
public final class TableScan {
    /** Keys are read in pages, because no cursor may be open while a store changes. */
    private static final int PAGE_KEYS = 256;

    private final OperatorContext context;
    private final TableView.Lookup rows;
    private final List<Keys> stores;
    private final Deque<byte[]> page = new ArrayDeque<>();

    // The index of the current store, and the least key in it that has not been read.
    private int index;
    private byte[] from = {};

    /** A table whose rows can be read. */
    public interface Table extends TableUse.Table {
        TableView view();
    }

    private record Keys(RawStore store, Codec<?> codec, TableView.Lookup entries) {
        static Keys of(OperatorContext context, String name) {
            RawStore store = context.store(name);
            Codec<?> keys = context.storeKeyCodec(name);
            Codec<?> bytes = StandardCodecs.BYTE_ARRAY;
            return switch (store.spec().shape().kind()) {
                case KEY_VALUE ->
                    new Keys(
                            store,
                            keys,
                            new TableView.StoreLookup(store, keys, bytes, CachedChanges.of(context, store)));
                case VERSIONED -> new Keys(store, keys, new VersionedLookup(store, keys, bytes));
                case WINDOW, SESSION -> {
                    Codec<?> windowed = WindowedLookup.keyCodec(context, store, keys);
                    yield new Keys(store, windowed, new WindowedLookup(context, store, windowed, bytes));
                }
            };
        }

        /** Returns {@link Field#NULL} for an entry that is not a row, such as an old version. */
        Field keyOf(byte[] stored) {
            StoreShape shape = store.spec().shape();
            int at = shape.prefixBytes();
            boolean isRow = switch (shape.kind()) {
                case KEY_VALUE -> true;
                case VERSIONED -> VersionedStore.isLatest(stored);
                case WINDOW, SESSION -> !StoreShape.isTimeKey(stored, at, stored.length - at);
            };
            int sequenceBytes = shape.kind() == StoreShape.Kind.WINDOW ? Integer.BYTES : 0;
            return isRow ? Field.of(stored, at, stored.length - at - sequenceBytes, codec) : Field.NULL;
        }
    }

    /** @param position an earlier {@link #position}, or an empty text for the beginning */
    public TableScan(OperatorContext context, Table table, String position) {
        this.context = context;
        this.rows = table.view().open(context);
        this.stores =
                table.keyStores().stream().map(name -> Keys.of(context, name)).toList();
        if (!position.isEmpty()) {
            String[] parts = position.split(":", -1);
            index = Integer.parseInt(parts[0]);
            from = Base64.getDecoder().decode(parts[1]);
        }
    }

    public String position() {
        return index + ":" + Base64.getEncoder().encodeToString(from);
    }

    /** Passes on at most one row, as a change that replaces nothing. Returns false at the end of the table. */
    public boolean advance(Consumer<Row> receiver) {
        byte[] stored = page.poll();
        if (stored == null) {
            readPage();
            return index < stores.size();
        }
        from = Arrays.copyOf(stored, stored.length + 1);
        Field key = stores.get(index).keyOf(stored);
        Row row = key.isNull() ? null : row(key);
        if (row != null) {
            receiver.accept(row);
        }
        return true;
    }

    /** Expired rows are included, because their deletions have yet to be forwarded. */
    private void readPage() {
        KeyReader reader = stores.get(index).store.reader();
        byte[] end = reader.endOfPage(from, null, PAGE_KEYS);
        try (StateCursor entries = reader.entries(from, end)) {
            while (page.size() < PAGE_KEYS && entries.next()) {
                page.add(entries.key());
            }
        }
        if (page.isEmpty()) {
            index += end == null ? 1 : 0;
            from = end == null ? new byte[0] : end;
        }
    }

    /** Returns null if the table has no such row, or if it has been read with an earlier store. */
    private @Nullable Row row(Field key) {
        long streamTimeMs = Math.max(0, context.progress().streamTimeMs());
        try {
            boolean isNew = stores.subList(0, index).stream()
                    .allMatch(each -> each.entries.findLatest(key).value().isNull());
            TableView.Found found = isNew ? rows.findLatest(key) : TableView.Found.NOTHING;
            long timestampMs = found.timestampMs() < 0 ? streamTimeMs : found.timestampMs();
            return found.value().isNull()
                    ? null
                    : new Row(key, found.value().copy(), Field.NULL, timestampMs, List.of(), null, false);
        } catch (Exception e) {
            Row failed = new Row(key, Field.NULL, streamTimeMs, List.of(), null);
            OperatorFailureHandler.handle(context.failureHandler(), context.name(), failed, e);
            return null;
        }
    }
}
