package io.splashdam.streams.kstream;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how records are repartitioned when they are grouped: {@code words.groupBy((key, word) -> word,
 * Grouped.with(Serdes.String(), Serdes.String()))}.
 *
 * <p>Immutable. A null serde means the serde of the upstream operator, or else the application's default.
 */
public class Grouped<K, V> {
    protected final @Nullable Serde<K> keySerde;
    protected final @Nullable Serde<V> valueSerde;
    protected final @Nullable String name;

    private Grouped(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, @Nullable String name) {
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.name = name;
    }

    /** Creates a copy. */
    protected Grouped(Grouped<K, V> other) {
        this(other.keySerde, other.valueSerde, other.name);
    }

    /** Specifies the serdes. */
    public static <K, V> Grouped<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Grouped<>(keySerde, valueSerde, null);
    }

    /** Specifies the name of the repartition topic and the serdes. */
    public static <K, V> Grouped<K, V> with(
            @Nullable String name, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Grouped<>(keySerde, valueSerde, name);
    }

    /** Specifies the serde of the keys. */
    public static <K, V> Grouped<K, V> keySerde(@Nullable Serde<K> keySerde) {
        return new Grouped<>(keySerde, null, null);
    }

    /** Specifies the serde of the values. */
    public static <K, V> Grouped<K, V> valueSerde(@Nullable Serde<V> valueSerde) {
        return new Grouped<>(null, valueSerde, null);
    }

    /** Specifies the name of the repartition topic. */
    public static <K, V> Grouped<K, V> as(@Nullable String name) {
        return new Grouped<>(null, null, name);
    }

    /** Sets the name of the repartition topic. */
    public Grouped<K, V> withName(@Nullable String name) {
        return new Grouped<>(keySerde, valueSerde, name);
    }

    /** Sets the serde of the keys. */
    public Grouped<K, V> withKeySerde(@Nullable Serde<K> keySerde) {
        return new Grouped<>(keySerde, valueSerde, name);
    }

    /** Sets the serde of the values. */
    public Grouped<K, V> withValueSerde(@Nullable Serde<V> valueSerde) {
        return new Grouped<>(keySerde, valueSerde, name);
    }

    /** Returns the serde of the keys, or null. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** Returns the serde of the values, or null. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return name == null ? null : Named.as(name);
    }
}
