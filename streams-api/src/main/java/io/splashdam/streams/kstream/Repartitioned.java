package io.splashdam.streams.kstream;

import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.StreamPartitioner;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Specifies a repartition topic: {@code s.repartition(Repartitioned.as("by-customer"))}.
 *
 * <p>Immutable. A null serde means the serde of the upstream operator, or else the application's default.
 */
public class Repartitioned<K, V> {
    protected final @Nullable String name;
    protected final @Nullable Serde<K> keySerde;
    protected final @Nullable Serde<V> valueSerde;
    protected final @Nullable Integer numberOfPartitions;
    protected final @Nullable StreamPartitioner<K, V> partitioner;

    private Repartitioned(
            @Nullable String name,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable Integer numberOfPartitions,
            @Nullable StreamPartitioner<K, V> partitioner) {
        this.name = name;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.numberOfPartitions = numberOfPartitions;
        this.partitioner = partitioner;
    }

    /** Creates a copy. */
    protected Repartitioned(Repartitioned<K, V> other) {
        this(other.name, other.keySerde, other.valueSerde, other.numberOfPartitions, other.partitioner);
    }

    /** Specifies the serdes. */
    public static <K, V> Repartitioned<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Repartitioned<>(null, keySerde, valueSerde, null, null);
    }

    /** Specifies the number of partitions, which must be at least 1. */
    public static <K, V> Repartitioned<K, V> numberOfPartitions(int count) {
        if (count < 1) {
            throw new TopologyException(
                    "a repartition topic is to have " + count + " partitions; expected at least one");
        }
        return new Repartitioned<>(null, null, null, count, null);
    }

    /** Specifies the partitioner. */
    public static <K, V> Repartitioned<K, V> streamPartitioner(@Nullable StreamPartitioner<K, V> partitioner) {
        return new Repartitioned<>(null, null, null, null, partitioner);
    }

    /** Specifies the name of the topic. */
    public static <K, V> Repartitioned<K, V> as(@Nullable String name) {
        return new Repartitioned<>(name, null, null, null, null);
    }

    /** Sets the name of the topic. */
    public Repartitioned<K, V> withName(@Nullable String name) {
        return new Repartitioned<>(name, keySerde, valueSerde, numberOfPartitions, partitioner);
    }

    /** Sets the serde of the keys. */
    public Repartitioned<K, V> withKeySerde(@Nullable Serde<K> keySerde) {
        return new Repartitioned<>(name, keySerde, valueSerde, numberOfPartitions, partitioner);
    }

    /** Sets the serde of the values. */
    public Repartitioned<K, V> withValueSerde(@Nullable Serde<V> valueSerde) {
        return new Repartitioned<>(name, keySerde, valueSerde, numberOfPartitions, partitioner);
    }

    /** Sets the number of partitions, which must be at least 1. As many tasks process the records. */
    public Repartitioned<K, V> withNumberOfPartitions(int count) {
        if (count < 1) {
            throw new TopologyException(
                    "a repartition topic is to have " + count + " partitions; expected at least one");
        }
        return new Repartitioned<>(name, keySerde, valueSerde, count, partitioner);
    }

    /** Sets the partitioner. */
    public Repartitioned<K, V> withStreamPartitioner(@Nullable StreamPartitioner<K, V> partitioner) {
        return new Repartitioned<>(name, keySerde, valueSerde, numberOfPartitions, partitioner);
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return name == null ? null : Named.as(name);
    }

    /** Returns the serde of the keys, or null. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** Returns the serde of the values, or null. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** Returns the partitioner, or null if the bytes of the key determine the partition. */
    public @Nullable StreamPartitioner<K, V> partitioner() {
        return partitioner;
    }

    /** Returns the number of partitions, or 0 for as many as the input has. */
    public int partitions() {
        return numberOfPartitions == null ? 0 : numberOfPartitions;
    }
}
