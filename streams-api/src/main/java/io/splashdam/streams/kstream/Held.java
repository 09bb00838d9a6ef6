package io.splashdam.streams.kstream;

import io.splashdam.state.serde.Serde;
import org.jspecify.annotations.Nullable;

/**
 * How records are kept that go on later: {@code signups.delay(Duration.ofDays(1), Held.with(Serdes.String(), signup).withName("welcome"))}.
 *
 * @param named name of the operator, and of its store with {@code -store} behind it; null: generated
 * @param keySerde null: the stream's, or else the application's default
 * @param valueSerde as {@code keySerde}
 */
public record Held<K, V>(
        @Nullable Named named,
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde) {
    public static <K, V> Held<K, V> as(String name) {
        return new Held<>(Named.as(name), null, null);
    }

    public static <K, V> Held<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Held<>(null, keySerde, valueSerde);
    }

    public Held<K, V> withName(String name) {
        return new Held<>(Named.as(name), keySerde, valueSerde);
    }

    /** With the stream's serdes where none have been chosen. */
    public Held<K, V> orElse(@Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new Held<>(named, keySerde != null ? keySerde : keys, valueSerde != null ? valueSerde : values);
    }
}
