package io.splashdam.streams.kstream;

import io.splashdam.state.serde.Serde;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/**
 * How a stream is led to the tasks that own its keys.
 *
 * <pre>{@code
 * s.selectKey((id, order) -> order.customer()).repartition(Repartitioned.with(Serdes.String(), orders));
 * }</pre>
 *
 * @param partitions 0: as many as what leads into it
 */
public record Repartitioned<K, V>(
        @Nullable Named named,
        @Nullable Serde<K> keySerde,
        @Nullable Serde<V> valueSerde,
        int partitions,
        @Nullable StreamPartitioner<K, V> partitioner) {
    public static <K, V> Repartitioned<K, V> as(String name) {
        return new Repartitioned<>(Named.as(name), null, null, 0, null);
    }

    public static <K, V> Repartitioned<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Repartitioned<>(null, keySerde, valueSerde, 0, null);
    }

    public static <K, V> Repartitioned<K, V> numberOfPartitions(int partitions) {
        return new Repartitioned<K, V>(null, null, null, 0, null).withNumberOfPartitions(partitions);
    }

    public Repartitioned<K, V> withName(String name) {
        return new Repartitioned<>(Named.as(name), keySerde, valueSerde, partitions, partitioner);
    }

    public Repartitioned<K, V> withKeySerde(Serde<K> serde) {
        return new Repartitioned<>(named, serde, valueSerde, partitions, partitioner);
    }

    public Repartitioned<K, V> withValueSerde(Serde<V> serde) {
        return new Repartitioned<>(named, keySerde, serde, partitions, partitioner);
    }

    /** As many tasks work behind it: {@code Repartitioned.as("by-customer").withNumberOfPartitions(12)}. */
    public Repartitioned<K, V> withNumberOfPartitions(int count) {
        if (count < 1) {
            throw new TopologyException("a repartitioning is to have " + count + " partitions; expected at least one");
        }
        return new Repartitioned<>(named, keySerde, valueSerde, count, partitioner);
    }

    public static <K, V> Repartitioned<K, V> streamPartitioner(StreamPartitioner<K, V> chosen) {
        return new Repartitioned<>(null, null, null, 0, chosen);
    }

    /** Which of the partitions a record goes to; without it by the key's bytes. */
    public Repartitioned<K, V> withStreamPartitioner(StreamPartitioner<K, V> chosen) {
        return new Repartitioned<>(named, keySerde, valueSerde, partitions, chosen);
    }
}
