package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.StreamPartitioner;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how a topic is written: {@code s.to("counts", Produced.with(Serdes.String(), Serdes.Long()))}.
 *
 * <p>Not thread-safe. The methods that begin with {@code with} change this object and return it. A null serde means
 * the serde of the upstream operator, or else the application's default.
 */
public class Produced<K, V> {
    protected @Nullable Serde<K> keySerde;
    protected @Nullable Serde<V> valueSerde;
    protected @Nullable StreamPartitioner<? super K, ? super V> partitioner;
    protected @Nullable String processorName;

    private Produced(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable StreamPartitioner<? super K, ? super V> partitioner,
            @Nullable String processorName) {
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.partitioner = partitioner;
        this.processorName = processorName;
    }

    /** Creates a copy. */
    protected Produced(Produced<K, V> other) {
        this(other.keySerde, other.valueSerde, other.partitioner, other.processorName);
    }

    /** Specifies the serdes. */
    public static <K, V> Produced<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Produced<>(keySerde, valueSerde, null, null);
    }

    /** Specifies the serdes and the partitioner. */
    public static <K, V> Produced<K, V> with(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable StreamPartitioner<? super K, ? super V> partitioner) {
        return new Produced<>(keySerde, valueSerde, partitioner, null);
    }

    /** Specifies the partitioner. */
    public static <K, V> Produced<K, V> streamPartitioner(
            @Nullable StreamPartitioner<? super K, ? super V> partitioner) {
        return new Produced<>(null, null, partitioner, null);
    }

    /** Specifies the serde of the keys. */
    public static <K, V> Produced<K, V> keySerde(@Nullable Serde<K> keySerde) {
        return new Produced<>(keySerde, null, null, null);
    }

    /** Specifies the serde of the values. */
    public static <K, V> Produced<K, V> valueSerde(@Nullable Serde<V> valueSerde) {
        return new Produced<>(null, valueSerde, null, null);
    }

    /** Specifies the name of the sink. */
    public static <K, V> Produced<K, V> as(@Nullable String name) {
        return new Produced<>(null, null, null, name);
    }

    /** Sets the name of the sink. */
    public Produced<K, V> withName(@Nullable String name) {
        this.processorName = name;
        return this;
    }

    /** Sets the serde of the keys. */
    public Produced<K, V> withKeySerde(@Nullable Serde<K> keySerde) {
        this.keySerde = keySerde;
        return this;
    }

    /** Sets the serde of the values. */
    public Produced<K, V> withValueSerde(@Nullable Serde<V> valueSerde) {
        this.valueSerde = valueSerde;
        return this;
    }

    /** Sets the partitioner. Without one, the bytes of the key determine the partition. */
    public Produced<K, V> withStreamPartitioner(@Nullable StreamPartitioner<? super K, ? super V> partitioner) {
        this.partitioner = partitioner;
        return this;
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
    public @Nullable StreamPartitioner<? super K, ? super V> streamPartitioner() {
        return partitioner;
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return processorName == null ? null : Named.as(processorName);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Produced<?, ?> that
                && Objects.equals(keySerde, that.keySerde)
                && Objects.equals(valueSerde, that.valueSerde)
                && Objects.equals(partitioner, that.partitioner);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keySerde, valueSerde, partitioner);
    }
}
