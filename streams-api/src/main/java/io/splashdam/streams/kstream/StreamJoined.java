package io.splashdam.streams.kstream;

import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how two streams are joined: {@code StreamJoined.with(Serdes.String(), Serdes.Long(), Serdes.Long())}.
 *
 * <p>Immutable. A null serde means the serde of the upstream operator, or else the application's default.
 */
public class StreamJoined<K, V1, V2> {
    protected final @Nullable Serde<K> keySerde;
    protected final @Nullable Serde<V1> valueSerde;
    protected final @Nullable Serde<V2> otherValueSerde;
    // Not final, as in Kafka Streams.
    protected @Nullable DslStoreSuppliers dslStoreSuppliers;

    protected final @Nullable WindowBytesStoreSupplier thisStoreSupplier;
    protected final @Nullable WindowBytesStoreSupplier otherStoreSupplier;
    protected final @Nullable String name;
    protected final @Nullable String storeName;
    protected final boolean loggingEnabled;
    protected final Map<String, String> topicConfig;
    private final @Nullable String lateTopic;

    private StreamJoined(
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V1> valueSerde,
            @Nullable Serde<V2> otherValueSerde,
            @Nullable WindowBytesStoreSupplier thisStoreSupplier,
            @Nullable WindowBytesStoreSupplier otherStoreSupplier,
            @Nullable String name,
            @Nullable String storeName,
            boolean loggingEnabled,
            Map<String, String> topicConfig,
            @Nullable String lateTopic,
            @Nullable DslStoreSuppliers dslStoreSuppliers) {
        this.dslStoreSuppliers = dslStoreSuppliers;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.otherValueSerde = otherValueSerde;
        this.thisStoreSupplier = thisStoreSupplier;
        this.otherStoreSupplier = otherStoreSupplier;
        this.name = name;
        this.storeName = storeName;
        this.loggingEnabled = loggingEnabled;
        this.topicConfig = topicConfig;
        this.lateTopic = lateTopic;
    }

    /** Creates a copy. */
    protected StreamJoined(StreamJoined<K, V1, V2> other) {
        this(
                other.keySerde,
                other.valueSerde,
                other.otherValueSerde,
                other.thisStoreSupplier,
                other.otherStoreSupplier,
                other.name,
                other.storeName,
                other.loggingEnabled,
                other.topicConfig,
                other.lateTopic,
                other.dslStoreSuppliers);
    }

    /** Specifies the serdes. */
    public static <K, V1, V2> StreamJoined<K, V1, V2> with(
            @Nullable Serde<K> keySerde, @Nullable Serde<V1> valueSerde, @Nullable Serde<V2> otherValueSerde) {
        return new StreamJoined<>(
                keySerde, valueSerde, otherValueSerde, null, null, null, null, true, Map.of(), null, null);
    }

    /**
     * Specifies the stores. They must retain duplicates and match the windows of the join.
     */
    public static <K, V1, V2> StreamJoined<K, V1, V2> with(
            WindowBytesStoreSupplier thisSupplier, WindowBytesStoreSupplier otherSupplier) {
        return new StreamJoined<>(
                null, null, null, thisSupplier, otherSupplier, null, null, true, Map.of(), null, null);
    }

    /** Specifies the type of the stores that have no supplier. */
    public static <K, V1, V2> StreamJoined<K, V1, V2> with(DslStoreSuppliers storeSuppliers) {
        return new StreamJoined<>(null, null, null, null, null, null, null, true, Map.of(), null, storeSuppliers);
    }

    /** Specifies the beginning of the names of the stores. */
    public static <K, V1, V2> StreamJoined<K, V1, V2> as(String storeName) {
        return new StreamJoined<>(null, null, null, null, null, null, storeName, true, Map.of(), null, null);
    }

    /** Sets the beginning of the names of the operators and repartition topics. */
    public StreamJoined<K, V1, V2> withName(@Nullable String name) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                dslStoreSuppliers);
    }

    /** Sets the beginning of the names of the stores. */
    public StreamJoined<K, V1, V2> withStoreName(@Nullable String storeName) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                dslStoreSuppliers);
    }

    /** Sets the serde of the keys. */
    public StreamJoined<K, V1, V2> withKeySerde(@Nullable Serde<K> keySerde) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                dslStoreSuppliers);
    }

    /** Sets the serde of the values. */
    public StreamJoined<K, V1, V2> withValueSerde(@Nullable Serde<V1> valueSerde) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                dslStoreSuppliers);
    }

    /** Sets the serde of the right values. */
    public StreamJoined<K, V1, V2> withOtherValueSerde(@Nullable Serde<V2> serde) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                serde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                dslStoreSuppliers);
    }

    /** Sets the type of the stores that have no supplier. */
    public StreamJoined<K, V1, V2> withDslStoreSuppliers(DslStoreSuppliers storeSuppliers) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                storeSuppliers);
    }

    /** Sets the store of the left stream. */
    public StreamJoined<K, V1, V2> withThisStoreSupplier(WindowBytesStoreSupplier supplier) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                supplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                dslStoreSuppliers);
    }

    /** Sets the store of the right stream. */
    public StreamJoined<K, V1, V2> withOtherStoreSupplier(WindowBytesStoreSupplier supplier) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                supplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                lateTopic,
                dslStoreSuppliers);
    }

    /** Gives the stores changelogs with these topic settings. */
    public StreamJoined<K, V1, V2> withLoggingEnabled(Map<String, String> config) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                true,
                Map.copyOf(config),
                lateTopic,
                dslStoreSuppliers);
    }

    /** Disables the changelogs. The stores are empty after their files have been lost. */
    public StreamJoined<K, V1, V2> withLoggingDisabled() {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                false,
                Map.of(),
                lateTopic,
                dslStoreSuppliers);
    }

    /**
     * Writes the records that are too late to be joined to a topic, which must exist, within the same commit. They
     * give no results, and have the headers of {@link io.splashdam.streams.engine.operator.LateRecords}. Kafka Streams does not have this method.
     */
    public StreamJoined<K, V1, V2> withLateRecords(String topic) {
        return new StreamJoined<>(
                keySerde,
                valueSerde,
                otherValueSerde,
                thisStoreSupplier,
                otherStoreSupplier,
                name,
                storeName,
                loggingEnabled,
                topicConfig,
                topic,
                dslStoreSuppliers);
    }

    /** Returns the serde of the keys, or null. */
    public @Nullable Serde<K> keySerde() {
        return keySerde;
    }

    /** Returns the serde of the left values, or null. */
    public @Nullable Serde<V1> valueSerde() {
        return valueSerde;
    }

    /** Returns the serde of the right values, or null. */
    public @Nullable Serde<V2> otherValueSerde() {
        return otherValueSerde;
    }

    /** Returns the supplier of the left store, or null. */
    public @Nullable WindowBytesStoreSupplier thisStoreSupplier() {
        return thisStoreSupplier;
    }

    /** Returns the supplier of the right store, or null. */
    public @Nullable WindowBytesStoreSupplier otherStoreSupplier() {
        return otherStoreSupplier;
    }

    /** Returns the type of the stores, or null for the application's default. */
    public @Nullable DslStoreSuppliers storeType() {
        return dslStoreSuppliers;
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return name == null ? null : Named.as(name);
    }

    /** Returns the beginning of the names of the stores, or null. */
    public @Nullable Named storeName() {
        return storeName == null ? null : Named.as(storeName);
    }

    /** Returns true if the stores have changelogs. */
    public boolean isLogged() {
        return loggingEnabled;
    }

    /** Returns the topic settings of the changelogs. */
    public Map<String, String> changelogConfig() {
        return topicConfig;
    }

    /** Returns the topic for late records, or null. */
    public @Nullable String lateTopic() {
        return lateTopic;
    }
}
