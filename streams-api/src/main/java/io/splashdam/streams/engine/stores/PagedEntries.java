package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StorePage;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.state.KeyValueIterator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a range of a store one page at a time, so that no cursor stays open. Owned by the thread that created it. */
final class PagedEntries<K, V> implements KeyValueIterator<K, V> {
    private final Deque<StorePage.Entry> page = new ArrayDeque<>();
    private final StoreAccess access;
    private final PageReader reader;
    private final Function<StorePage.Entry, K> keys;
    private final Codec<V> values;
    private byte @Nullable [] from;
    private boolean hasMorePages = true;

    /** Reads the page that begins at {@link StorePage#next} of the previous page, or the first page for null. */
    interface PageReader {
        StorePage read(RawStore store, byte @Nullable [] from);
    }

    PagedEntries(StoreAccess access, PageReader reader, Function<StorePage.Entry, K> keys, Codec<V> values) {
        this.access = access;
        this.reader = reader;
        this.keys = keys;
        this.values = values;
    }

    /** Returns the entries in a range of a key-value store. */
    static <K, V> KeyValueIterator<K, V> of(StoreAccess access, KeyRange range, Codec<K> keys, Codec<V> values) {
        return new PagedEntries<>(
                access,
                (store, from) -> StorePage.read(store, range, from),
                entry -> FormCodec.key(keys, entry.key(), values, entry.value()),
                values);
    }

    /** Reads all pages at once, and lets a function remove or reorder their entries. Returns this iterator. */
    KeyValueIterator<K, V> rearranged(Consumer<List<StorePage.Entry>> change) {
        while (hasMorePages) {
            readPage();
        }
        List<StorePage.Entry> all = new ArrayList<>(page);
        change.accept(all);
        page.clear();
        page.addAll(all);
        return this;
    }

    @Override
    public boolean hasNext() {
        while (page.isEmpty() && hasMorePages) {
            readPage();
        }
        return !page.isEmpty();
    }

    private void readPage() {
        StorePage read = access.read(store -> reader.read(store, from));
        page.addAll(read.entries());
        from = read.next();
        hasMorePages = from != null;
    }

    @Override
    public K peekNextKey() {
        if (!hasNext()) {
            throw new NoSuchElementException("Expected another entry, but the range ends here");
        }
        return keys.apply(page.element());
    }

    @Override
    public KeyValue<K, V> next() {
        K key = peekNextKey();
        byte[] value = page.remove().value();
        return KeyValue.pair(key, values.deserialize(value, 0, value.length));
    }

    @Override
    public void close() {
        page.clear();
        hasMorePages = false;
    }
}
