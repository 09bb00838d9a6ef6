package io.splashdam.streams.kstream;

import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how a stream is joined with a table: {@code Joined.with(Serdes.String(), orders, null)}.
 *
 * <p>Immutable. A null serde means the serde of the upstream operator, or else the application's default.
 */
public class Joined<K, V1, V2> {
    protected final @Nullable Serde<K> keySerde;
    protected final @Nullable Serde<V1> leftValueSerde;
    protected final @Nullable Serde<V2> rightValueSerde;
    protected final @Nullable String name;
    protected final @Nullable Duration gracePeriod;

    private Joined(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V1> leftValueSerde,
            @Nullable Serde<V2> rightValueSerde,
            @Nullable String name,
            @Nullable Duration gracePeriod) {
        this.keySerde = keySerde;
        this.leftValueSerde = leftValueSerde;
        this.rightValueSerde = rightValueSerde;
        this.name = name;
        this.gracePeriod = gracePeriod;
    }

    /** Creates a copy. */
    protected Joined(Joined<K, V1, V2> other) {
        this(other.keySerde, other.leftValueSerde, other.rightValueSerde, other.name, other.gracePeriod);
    }

    /** Specifies the serdes. */
    public static <K, V1, V2> Joined<K, V1, V2> with(
            @Nullable Serde<K> keySerde, @Nullable Serde<V1> valueSerde, @Nullable Serde<V2> otherValueSerde) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, null, null);
    }

    /** Specifies the serdes and the name. */
    public static <K, V1, V2> Joined<K, V1, V2> with(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V1> valueSerde,
            @Nullable Serde<V2> otherValueSerde,
            @Nullable String name) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, null);
    }

    /** Specifies the serdes, the name and the grace period. */
    public static <K, V1, V2> Joined<K, V1, V2> with(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V1> valueSerde,
            @Nullable Serde<V2> otherValueSerde,
            @Nullable String name,
            @Nullable Duration gracePeriod) {
        return new Joined<>(keySerde, valueSerde, otherValueSerde, name, gracePeriod);
    }

    /** Specifies the serde of the table's values. */
    public static <K, V1, V2> Joined<K, V1, V2> otherValueSerde(@Nullable Serde<V2> serde) {
        return new Joined<>(null, null, serde, null, null);
    }

    /** Specifies the serde of the keys. */
    public static <K, V1, V2> Joined<K, V1, V2> keySerde(@Nullable Serde<K> keySerde) {
        return new Joined<>(keySerde, null, null, null, null);
    }

    /** Specifies the serde of the values. */
    public static <K, V1, V2> Joined<K, V1, V2> valueSerde(@Nullable Serde<V1> valueSerde) {
        return new Joined<>(null, valueSerde, null, null, null);
    }

    /** Specifies the name of the join. */
    public static <K, V1, V2> Joined<K, V1, V2> as(@Nullable String name) {
        return new Joined<>(null, null, null, name, null);
    }

    /** Sets the name of the join. */
    public Joined<K, V1, V2> withName(@Nullable String name) {
        return new Joined<>(keySerde, leftValueSerde, rightValueSerde, name, gracePeriod);
    }

    /** Sets the serde of the keys. */
    public Joined<K, V1, V2> withKeySerde(@Nullable Serde<K> keySerde) {
        return new Joined<>(keySerde, leftValueSerde, rightValueSerde, name, gracePeriod);
    }

    /** Sets the serde of the values. */
    public Joined<K, V1, V2> withValueSerde(@Nullable Serde<V1> valueSerde) {
        return new Joined<>(keySerde, valueSerde, rightValueSerde, name, gracePeriod);
    }

    /** Sets the serde of the table's values. */
    public Joined<K, V1, V2> withOtherValueSerde(@Nullable Serde<V2> serde) {
        return new Joined<>(keySerde, leftValueSerde, serde, name, gracePeriod);
    }

    /**
     * Holds each record back until stream time has passed its timestamp by the grace period (KIP-923). The table must
     * be versioned, with a history retention of at least this length. With {@code processing.order=time}, a record is
     * joined earlier if the table's history is about to pass it.
     */
    public Joined<K, V1, V2> withGracePeriod(@Nullable Duration gracePeriod) {
        return new Joined<>(keySerde, leftValueSerde, rightValueSerde, name, gracePeriod);
    }

    /** Returns the serde of the keys, or null. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** Returns the serde of the stream's values, or null. */
    public @Nullable Serde<V1> valueSerde() {
        return leftValueSerde;
    }

    /** Returns the serde of the table's values, or null. */
    public @Nullable Serde<V2> otherValueSerde() {
        return rightValueSerde;
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return name == null ? null : Named.as(name);
    }

    /** Returns the grace period, or null if records are joined at once. */
    public @Nullable Duration gracePeriod() {
        return gracePeriod;
    }
}
