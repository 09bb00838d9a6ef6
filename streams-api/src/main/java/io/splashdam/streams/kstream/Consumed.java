package io.splashdam.streams.kstream;

import io.splashdam.engine.topology.OffsetReset;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.AutoOffsetReset;
import io.splashdam.streams.processor.TimestampExtractor;
import org.jspecify.annotations.Nullable;

/**
 * How a topic is read.
 *
 * <pre>{@code
 * builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()));
 * }</pre>
 */
public record Consumed<K, V>(
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde,
        @Nullable OffsetReset resetPolicy,
        @Nullable TimestampExtractor timestampExtractor,
        @Nullable Watermarks watermarks,
        @Nullable Named named) {
    /** With the application's defaults. */
    public static <K, V> Consumed<K, V> asUsual(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Consumed<>(keySerde, valueSerde, null, null, null, null);
    }

    public static <K, V> Consumed<K, V> with(Serde<K> keySerde, Serde<V> valueSerde) {
        return new Consumed<>(keySerde, valueSerde, null, null, null, null);
    }

    public static <K, V> Consumed<K, V> as(String name) {
        return new Consumed<>(null, null, null, null, null, new Named(name));
    }

    public Consumed<K, V> withKeySerde(Serde<K> serde) {
        return new Consumed<>(serde, valueSerde, resetPolicy, timestampExtractor, watermarks, named);
    }

    public Consumed<K, V> withValueSerde(Serde<V> serde) {
        return new Consumed<>(keySerde, serde, resetPolicy, timestampExtractor, watermarks, named);
    }

    /** Where to begin when no offset has been committed. */
    public Consumed<K, V> withOffsetResetPolicy(AutoOffsetReset policy) {
        return new Consumed<>(keySerde, valueSerde, policy.reset(), timestampExtractor, watermarks, named);
    }

    public static <K, V> Consumed<K, V> with(TimestampExtractor extractor) {
        return new Consumed<>(null, null, null, extractor, null, null);
    }

    public static <K, V> Consumed<K, V> with(AutoOffsetReset policy) {
        return new Consumed<>(null, null, policy.reset(), null, null, null);
    }

    public static <K, V> Consumed<K, V> with(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable TimestampExtractor extractor,
            @Nullable AutoOffsetReset policy) {
        return new Consumed<>(keySerde, valueSerde, policy == null ? null : policy.reset(), extractor, null, null);
    }

    /** Which time the records have; without it their own, which must not be negative. */
    public Consumed<K, V> withTimestampExtractor(TimestampExtractor extractor) {
        return new Consumed<>(keySerde, valueSerde, resetPolicy, extractor, watermarks, named);
    }

    /**
     * Behind this source time goes by watermarks, the least of its partitions, and not by the largest timestamp: windows close and records
     * are late by them. Every table of a task with watermarks hands on each update.
     */
    public Consumed<K, V> withWatermarks(Watermarks chosen) {
        return new Consumed<>(keySerde, valueSerde, resetPolicy, timestampExtractor, chosen, named);
    }

    public Consumed<K, V> withSerdes(@Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new Consumed<>(keys, values, resetPolicy, timestampExtractor, watermarks, named);
    }

    public Consumed<K, V> withName(String name) {
        return new Consumed<>(keySerde, valueSerde, resetPolicy, timestampExtractor, watermarks, new Named(name));
    }
}
