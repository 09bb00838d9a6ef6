package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.WindowStoreIterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts the keys and values of another iterator. Owned by the thread that created it. */
public class MappedIterator<A, B, K, V> implements KeyValueIterator<K, V> {
    private final KeyValueIterator<A, B> entries;
    private final Function<A, K> keys;
    private final Function<B, @Nullable V> values;

    MappedIterator(KeyValueIterator<A, B> entries, Function<A, K> keys, Function<B, @Nullable V> values) {
        this.entries = entries;
        this.keys = keys;
        this.values = values;
    }

    /** Converts the values of an iterator whose keys are the starts of windows. */
    public static <B, V> WindowStoreIterator<V> ofStarts(
            KeyValueIterator<Long, B> entries, Function<B, @Nullable V> values) {
        return new OfStarts<>(entries, start -> start, values);
    }

    /** Replaces the keys of an iterator over windows by the starts of the windows. */
    public static <K, V> WindowStoreIterator<V> ofWindows(KeyValueIterator<Windowed<K>, V> entries) {
        return new OfStarts<>(entries, key -> key.window().start(), value -> value);
    }

    @Override
    public boolean hasNext() {
        return entries.hasNext();
    }

    @Override
    public K peekNextKey() {
        return keys.apply(entries.peekNextKey());
    }

    @Override
    public KeyValue<K, V> next() {
        KeyValue<A, B> entry = entries.next();
        return KeyValue.pair(keys.apply(entry.key), values.apply(entry.value));
    }

    @Override
    public void close() {
        entries.close();
    }

    private static final class OfStarts<A, B, V> extends MappedIterator<A, B, Long, V>
            implements WindowStoreIterator<V> {
        OfStarts(KeyValueIterator<A, B> entries, Function<A, Long> starts, Function<B, @Nullable V> values) {
            super(entries, starts, values);
        }
    }
}
