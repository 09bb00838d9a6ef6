package io.splashdam.streams.kstream;

import io.splashdam.state.serde.Serde;
import io.splashdam.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/**
 * How a topic is written.
 *
 * <pre>{@code
 * counts.toStream().to("counts", Produced.with(Serdes.String(), Serdes.Long()));
 * }</pre>
 */
public record Produced<K, V>(
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde,
        @Nullable StreamPartitioner<? super K, ? super V> streamPartitioner,
        @Nullable Named named) {
    public static <K, V> Produced<K, V> with(Serde<K> keySerde, Serde<V> valueSerde) {
        return new Produced<>(keySerde, valueSerde, null, null);
    }

    public static <K, V> Produced<K, V> as(String name) {
        return new Produced<>(null, null, null, new Named(name));
    }

    public static <K, V> Produced<K, V> keySerde(Serde<K> keySerde) {
        return new Produced<>(keySerde, null, null, null);
    }

    public static <K, V> Produced<K, V> valueSerde(Serde<V> valueSerde) {
        return new Produced<>(null, valueSerde, null, null);
    }

    public Produced<K, V> withKeySerde(Serde<K> serde) {
        return new Produced<>(serde, valueSerde, streamPartitioner, named);
    }

    public Produced<K, V> withValueSerde(Serde<V> serde) {
        return new Produced<>(keySerde, serde, streamPartitioner, named);
    }

    public Produced<K, V> withName(String name) {
        return new Produced<>(keySerde, valueSerde, streamPartitioner, new Named(name));
    }

    public static <K, V> Produced<K, V> streamPartitioner(StreamPartitioner<? super K, ? super V> partitioner) {
        return new Produced<>(null, null, partitioner, null);
    }

    public static <K, V> Produced<K, V> with(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable StreamPartitioner<? super K, ? super V> partitioner) {
        return new Produced<>(keySerde, valueSerde, partitioner, null);
    }

    /** Which partitions a record goes to; without it by the key's bytes. */
    public Produced<K, V> withStreamPartitioner(StreamPartitioner<? super K, ? super V> partitioner) {
        return new Produced<>(keySerde, valueSerde, partitioner, named);
    }
}
