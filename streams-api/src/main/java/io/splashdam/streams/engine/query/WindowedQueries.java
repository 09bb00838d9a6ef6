package io.splashdam.streams.engine.query;

import io.splashdam.state.RawStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.stores.WindowEntries;
import io.splashdam.streams.engine.stores.WindowedViews;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.state.ReadOnlySessionStore;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import java.util.function.Function;

/** Asks the owners of stores of windows and sessions, a page at a time. Any thread. */
public final class WindowedQueries {
    private WindowedQueries() {}

    public static <K, V> ReadOnlyWindowStore<K, V> windows(
            StoreOwner owner, Codec<K> keySerde, Codec<V> valueSerde, long windowSizeMs) {
        return WindowedViews.windows(
                new WindowEntries<>(owner.partitions(), asked(owner), keySerde, valueSerde, windowSizeMs),
                key -> PartitionHash.partition(key, 0, key.length, owner.partitions()));
    }

    public static <K, V> ReadOnlySessionStore<K, V> sessions(StoreOwner owner, Codec<K> keySerde, Codec<V> valueSerde) {
        return WindowedViews.sessions(
                new WindowEntries<>(owner.partitions(), asked(owner), keySerde, valueSerde, -1),
                key -> PartitionHash.partition(key, 0, key.length, owner.partitions()));
    }

    private static WindowEntries.Asked asked(StoreOwner owner) {
        return new WindowEntries.Asked() {
            @Override
            public <R> R ask(int part, Function<RawStore, R> question) {
                return owner.ask(part, question);
            }
        };
    }
}
