package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.state.KeyValueIterator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;

/** Iterates over entries that have been copied from a store. Owned by the thread that created it. */
// The keys of entries are never null.
@SuppressWarnings("NullAway")
public final class CopiedEntries<K, V> implements KeyValueIterator<K, V> {
    private final List<KeyValue<K, V>> entries;
    private int next;

    /** Creates an iterator over a list, which must not change any more. */
    public CopiedEntries(List<KeyValue<K, V>> entries) {
        this.entries = entries;
    }

    /** Reads and closes an iterator. Returns its entries in another order; equal ones keep theirs. */
    public static <K, V> KeyValueIterator<K, V> sorted(KeyValueIterator<K, V> source, Comparator<K> order) {
        List<KeyValue<K, V>> entries = new ArrayList<>();
        try (source) {
            source.forEachRemaining(entries::add);
        }
        entries.sort((one, other) -> order.compare(one.key, other.key));
        return new CopiedEntries<>(entries);
    }

    @Override
    public boolean hasNext() {
        return next < entries.size();
    }

    @Override
    public K peekNextKey() {
        return peek().key;
    }

    @Override
    public KeyValue<K, V> next() {
        KeyValue<K, V> entry = peek();
        next++;
        return entry;
    }

    private KeyValue<K, V> peek() {
        if (!hasNext()) {
            throw new NoSuchElementException("Expected another entry, but the range ends here");
        }
        return entries.get(next);
    }

    @Override
    public void close() {
        next = entries.size();
    }
}
