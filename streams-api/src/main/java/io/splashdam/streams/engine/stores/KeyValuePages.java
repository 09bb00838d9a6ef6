package io.splashdam.streams.engine.stores;

import io.splashdam.state.KeyRange;
import io.splashdam.state.RawStore;
import io.splashdam.state.StorePage;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.state.KeyValueIterator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Walks the entries of a store a page at a time, one part after the other, so that nothing is held open meanwhile. Belongs to the thread
 * that made it.
 */
public final class KeyValuePages<K, V> implements KeyValueIterator<K, V> {
    private final Deque<StorePage.Entry> page = new ArrayDeque<>();
    private final int parts;
    private final Asked asked;
    private final KeyRange keys;
    private final Codec<K> keySerde;
    private final Codec<V> valueSerde;
    private final boolean isPrefixKept;
    private int part;
    private int prefixBytes;
    private byte @Nullable [] from;

    /** Lets a question be asked of one part where it may be asked; null when that part is not here. */
    @FunctionalInterface
    public interface Asked {
        @Nullable
        StorePage ask(int part, Function<RawStore, StorePage> question);
    }

    /** @param isPrefixKept true: the serde reads what lies before a value, too */
    public KeyValuePages(
            int parts, Asked asked, KeyRange keys, Codec<K> keySerde, Codec<V> valueSerde, boolean isPrefixKept) {
        this.parts = parts;
        this.asked = asked;
        this.keys = keys;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.isPrefixKept = isPrefixKept;
    }

    @Override
    public boolean hasNext() {
        while (page.isEmpty() && part < parts) {
            byte[] begin = from;
            StorePage read = asked.ask(part, store -> StorePage.read(store, keys, begin));
            from = null;
            if (read != null) {
                prefixBytes = isPrefixKept ? 0 : read.prefixBytes();
                page.addAll(read.entries());
                from = read.next();
            }
            if (from == null) {
                part++;
            }
        }
        return !page.isEmpty();
    }

    private StorePage.Entry first() {
        if (!hasNext()) {
            throw new NoSuchElementException("Expected another entry, but the range ends here");
        }
        return page.element();
    }

    @Override
    public K peekNextKey() {
        StorePage.Entry entry = first();
        return FormCodec.key(keySerde, entry.key(), valueSerde, entry.value());
    }

    @Override
    public KeyValue<K, V> next() {
        K key = peekNextKey();
        byte[] value = page.remove().value();
        return KeyValue.pair(key, valueSerde.deserialize(value, prefixBytes, value.length - prefixBytes));
    }

    @Override
    public void close() {
        page.clear();
        part = parts;
    }
}
