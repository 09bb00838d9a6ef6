package io.splashdam.streams.state;

import io.splashdam.state.serde.Serializer;
import io.splashdam.streams.KeyValue;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A table as it is now, asked from outside. Any thread; each answer is that of one moment.
 *
 * <pre>{@code
 * ReadOnlyKeyValueStore<String, Long> counts = app.store("counts");
 * Long seen = counts.get("word");
 * }</pre>
 */
public interface ReadOnlyKeyValueStore<K, V> {
    /** The value of {@code key}, or null. */
    @Nullable
    V get(K key);

    /** Entries from {@code from} to {@code to}, both included, in the order of the keys' bytes within each partition; null leaves a side open. */
    KeyValueIterator<K, V> range(@Nullable K from, @Nullable K to);

    /** The same from the last to the first. */
    KeyValueIterator<K, V> reverseRange(@Nullable K from, @Nullable K to);

    /** All entries, in the order of the keys' bytes within each partition. */
    KeyValueIterator<K, V> all();

    /** Hands over all entries, as {@link #all} has them: {@code counts.forEach((word, count) -> …)}. */
    default void forEach(BiConsumer<? super K, ? super V> action) {
        try (KeyValueIterator<K, V> entries = all()) {
            while (entries.hasNext()) {
                KeyValue<K, V> entry = entries.next();
                action.accept(Objects.requireNonNull(entry.key), Objects.requireNonNull(entry.value));
            }
        }
    }

    /** The same from the last to the first. */
    KeyValueIterator<K, V> reverseAll();

    /** Entries whose keys' bytes begin with those of {@code prefix}: {@code store.prefixScan("user-7/", new StringSerializer())}. */
    <PS extends Serializer<P>, P> KeyValueIterator<K, V> prefixScan(P prefix, PS prefixKeySerializer);

    /** How many entries there are here; of more than some thousands, about how many. */
    long approximateNumEntries();
}
