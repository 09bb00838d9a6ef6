package io.splashdam.streams.kstream;

import io.splashdam.streams.AutoOffsetReset;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.internals.EventTimeExtractor;
import io.splashdam.streams.kstream.internals.FunctionCall;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how a topic is read: {@code builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))}.
 *
 * <p>Immutable. A null serde means the serde of the upstream operator, or else the application's default.
 */
public class Consumed<K, V> {
    protected @Nullable Serde<K> keySerde;
    protected @Nullable Serde<V> valueSerde;
    protected @Nullable TimestampExtractor timestampExtractor;
    protected @Nullable AutoOffsetReset resetPolicy;
    protected @Nullable String processorName;
    /**
     * The offset reset policy, if it was given with the deprecated type.
     *
     * @deprecated Use the field {@code resetPolicy}.
     */
    @Deprecated
    protected Topology.@Nullable AutoOffsetReset legacyResetPolicy;

    private @Nullable Watermarks watermarks;
    private final boolean hasProducerPartitioning;

    private Consumed(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable TimestampExtractor timestampExtractor,
            @Nullable AutoOffsetReset resetPolicy,
            @Nullable String processorName,
            @Nullable Watermarks watermarks,
            boolean hasProducerPartitioning) {
        this.hasProducerPartitioning = hasProducerPartitioning;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.timestampExtractor = timestampExtractor;
        this.resetPolicy = resetPolicy;
        this.processorName = processorName;
        this.watermarks = watermarks;
        this.legacyResetPolicy = resetPolicy == null ? null : resetPolicy.legacy();
    }

    /** Creates a copy. */
    protected Consumed(Consumed<K, V> other) {
        this(
                other.keySerde,
                other.valueSerde,
                other.timestampExtractor,
                other.resetPolicy,
                other.processorName,
                other.watermarks,
                other.hasProducerPartitioning);
    }

    /** Reads string keys, and values as in {@link #of(Class, Class)}. Kafka Streams does not have this method. */
    public static <V> Consumed<String, V> of(Class<V> values) {
        return of(String.class, values);
    }

    /**
     * Reads each class with its serde from {@link Serdes}, such as {@code Serdes.Long()}, or else with a {@link
     * JsonSerde}: {@code Consumed.of(Long.class, Order.class)}. Kafka Streams does not have this method.
     */
    public static <K, V> Consumed<K, V> of(Class<K> keys, Class<V> values) {
        return with(serdeOf(keys), serdeOf(values));
    }

    private static <T> Serde<T> serdeOf(Class<T> type) {
        try {
            return Serdes.serdeFrom(type);
        } catch (IllegalArgumentException notStandard) {
            return JsonSerde.of(type);
        }
    }

    /** Specifies the serdes. */
    public static <K, V> Consumed<K, V> with(@Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde) {
        return new Consumed<>(keySerde, valueSerde, null, null, null, null, false);
    }

    /** Specifies the serdes, the timestamp extractor and the offset reset policy. */
    public static <K, V> Consumed<K, V> with(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable TimestampExtractor extractor,
            @Nullable AutoOffsetReset policy) {
        return new Consumed<>(keySerde, valueSerde, extractor, policy, null, null, false);
    }

    /**
     * Specifies the serdes, the timestamp extractor and the offset reset policy.
     *
     * @deprecated Use {@link AutoOffsetReset}.
     */
    @Deprecated
    public static <K, V> Consumed<K, V> with(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde,
            @Nullable TimestampExtractor extractor,
            Topology.@Nullable AutoOffsetReset policy) {
        return new Consumed<>(keySerde, valueSerde, extractor, AutoOffsetReset.of(policy), null, null, false);
    }

    /** Specifies the timestamp extractor. */
    public static <K, V> Consumed<K, V> with(@Nullable TimestampExtractor extractor) {
        return new Consumed<>(null, null, extractor, null, null, null, false);
    }

    /** Specifies where to start if no offset has been committed. */
    public static <K, V> Consumed<K, V> with(@Nullable AutoOffsetReset policy) {
        return new Consumed<>(null, null, null, policy, null, null, false);
    }

    /**
     * Specifies where to start if no offset has been committed.
     *
     * @deprecated Use {@link AutoOffsetReset}.
     */
    @Deprecated
    public static <K, V> Consumed<K, V> with(Topology.@Nullable AutoOffsetReset policy) {
        return new Consumed<>(null, null, null, AutoOffsetReset.of(policy), null, null, false);
    }

    /** Specifies the name of the source. */
    public static <K, V> Consumed<K, V> as(@Nullable String name) {
        return new Consumed<>(null, null, null, null, name, null, false);
    }

    /** Sets the name of the source. */
    public Consumed<K, V> withName(@Nullable String name) {
        return new Consumed<>(
                keySerde, valueSerde, timestampExtractor, resetPolicy, name, watermarks, hasProducerPartitioning);
    }

    /** Sets the serde of the keys. */
    public Consumed<K, V> withKeySerde(@Nullable Serde<K> keySerde) {
        return new Consumed<>(
                keySerde,
                valueSerde,
                timestampExtractor,
                resetPolicy,
                processorName,
                watermarks,
                hasProducerPartitioning);
    }

    /** Sets the serde of the values. */
    public Consumed<K, V> withValueSerde(@Nullable Serde<V> valueSerde) {
        return new Consumed<>(
                keySerde,
                valueSerde,
                timestampExtractor,
                resetPolicy,
                processorName,
                watermarks,
                hasProducerPartitioning);
    }

    /** Sets the timestamp extractor. Without one, records keep their own timestamps, which must not be negative. */
    public Consumed<K, V> withTimestampExtractor(@Nullable TimestampExtractor extractor) {
        return new Consumed<>(
                keySerde, valueSerde, extractor, resetPolicy, processorName, watermarks, hasProducerPartitioning);
    }

    /**
     * Takes each timestamp from the value: {@code Consumed.of(Order.class).withEventTime(Order::placed)}. A record
     * whose time is null or before 1970 fails like an unreadable one. A tombstone is not passed to the function, and gets the
     * greatest timestamp of its partition so far. Kafka Streams does not have this method.
     */
    public Consumed<K, V> withEventTime(Function<? super V, @Nullable Instant> time) {
        Objects.requireNonNull(time, "time cannot be null");
        return withTimestampExtractor(new EventTimeExtractor(time, FunctionCall.ofCaller()));
    }

    /**
     * Takes each timestamp from a time without a zone, like {@link #withEventTime(Function)}: {@code
     * withEventTime(Order::createdAt, ZoneId.of("Europe/Berlin"))}. A time that occurs twice, because the clocks were set
     * back, is the earlier one. A time that the clocks have skipped is moved forward by the length of the gap.
     *
     * @param zone the zone in which the times were recorded
     */
    public Consumed<K, V> withEventTime(Function<? super V, @Nullable LocalDateTime> time, ZoneId zone) {
        Objects.requireNonNull(time, "time cannot be null");
        Objects.requireNonNull(zone, "zone cannot be null");
        return withEventTime(value -> {
            LocalDateTime local = time.apply(value);
            return local == null ? null : local.atZone(zone).toInstant();
        });
    }

    /** Sets where to start if no offset has been committed. */
    public Consumed<K, V> withOffsetResetPolicy(@Nullable AutoOffsetReset policy) {
        return new Consumed<>(
                keySerde, valueSerde, timestampExtractor, policy, processorName, watermarks, hasProducerPartitioning);
    }

    /**
     * Sets where to start if no offset has been committed.
     *
     * @deprecated Use {@link AutoOffsetReset}.
     */
    @Deprecated
    public Consumed<K, V> withOffsetResetPolicy(Topology.@Nullable AutoOffsetReset policy) {
        return new Consumed<>(
                keySerde,
                valueSerde,
                timestampExtractor,
                AutoOffsetReset.of(policy),
                processorName,
                watermarks,
                hasProducerPartitioning);
    }

    /**
     * Lets event time advance with watermarks instead of the largest timestamp. Every table of a task with watermarks
     * forwards each update. Kafka Streams does not have this method.
     */
    public Consumed<K, V> withWatermarks(Watermarks chosen) {
        return new Consumed<>(
                keySerde, valueSerde, timestampExtractor, resetPolicy, processorName, chosen, hasProducerPartitioning);
    }

    /**
     * Processes each record in the task of its partition, instead of the task that Kafka's default partitioner gives
     * for its key. Use it if the producers place related keys together, or send one key to all partitions. It also applies to
     * the topics that are joined or merged with this one, which must all be partitioned alike. Kafka Streams always
     * works this way, and does not have this method.
     */
    public Consumed<K, V> withProducerPartitioning() {
        return new Consumed<>(keySerde, valueSerde, timestampExtractor, resetPolicy, processorName, watermarks, true);
    }

    /** Returns true after {@link #withProducerPartitioning}. */
    public boolean hasProducerPartitioning() {
        return hasProducerPartitioning;
    }

    /** Returns the serde of the keys, or null. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** Returns the serde of the values, or null. */
    public @Nullable Serde<V> valueSerde() {
        return valueSerde;
    }

    /** Returns the timestamp extractor, or null for the default. */
    public @Nullable TimestampExtractor timestampExtractor() {
        return timestampExtractor;
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return processorName == null ? null : Named.as(processorName);
    }

    /** Returns the watermarks, or null if the source uses stream time. */
    public @Nullable Watermarks watermarks() {
        return watermarks;
    }

    /** Returns the offset reset policy, or null for the default. */
    public @Nullable AutoOffsetReset resetPolicy() {
        return resetPolicy;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Consumed<?, ?> that
                && Objects.equals(keySerde, that.keySerde)
                && Objects.equals(valueSerde, that.valueSerde)
                && Objects.equals(timestampExtractor, that.timestampExtractor)
                && Objects.equals(resetPolicy, that.resetPolicy)
                && Objects.equals(watermarks, that.watermarks)
                && hasProducerPartitioning == that.hasProducerPartitioning;
    }

    @Override
    public int hashCode() {
        return Objects.hash(keySerde, valueSerde, timestampExtractor, resetPolicy, watermarks, hasProducerPartitioning);
    }
}
