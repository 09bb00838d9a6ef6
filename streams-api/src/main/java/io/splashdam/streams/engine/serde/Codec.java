package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.ExpectedField;
import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Converts objects of one type to bytes and back, without an array in between. The engine uses a codec wherever the
 * application has given a serde; see {@link Codecs}. Its main methods are never called with null.
 *
 * <p>Equal codecs write the same bytes, so that the engine copies what one has written instead of converting it again.
 */
public interface Codec<T> {
    /** Appends the bytes of an object. */
    void serialize(T value, ByteSink into);

    /** Reads an object. Throws an unchecked exception if the bytes have another format. */
    T deserialize(byte[] bytes, int at, int length);

    /**
     * Appends the bytes of an object for a store. A serde of the application receives the headers and may change them.
     *
     * @param headers null if the entry has none of its own
     */
    default void serialize(T value, @Nullable Headers headers, ByteSink into) {
        serialize(value, into);
    }

    /** Reads an object of a store, with headers as in {@link #serialize(Object, Headers, ByteSink)}. */
    default T deserialize(byte[] bytes, int at, int length, @Nullable Headers headers) {
        return deserialize(bytes, at, length);
    }

    /** Appends the bytes of an object that may be null. Returns false if the result is null instead of bytes. */
    default boolean serializeNullable(@Nullable T value, ByteSink into) {
        if (value != null) {
            serialize(value, into);
        }
        return value != null;
    }

    /**
     * Returns what {@link #deserialize(byte[], int, int)} would return, or null if only that method can tell. Any thread may call
     * this method at any time, so it neither fails nor runs code of the application.
     */
    default @Nullable T deserializeAhead(byte[] bytes, int at, int length) {
        return null;
    }

    /** Returns a reader for the instant that an accessor returns for each readable value, or null if that requires the whole value. */
    default @Nullable TimeReader timeReader(ClassDesc owner, String accessor) {
        return null;
    }

    /** Returns the object for a key or value that is null in its record. */
    default @Nullable T deserializeNull() {
        return null;
    }

    /** Returns true if these bytes may stand for null, so that a source has to read them at once. */
    default boolean mayBeNull(byte[] bytes, int at, int length) {
        return false;
    }

    /** Returns true if this codec reads plain JSON, as the sources of files write it. */
    default boolean readsJson() {
        return false;
    }

    /** Returns the fields of the classes of all objects in some JSON, or an empty list if it cannot be read. */
    default List<ExpectedField> expectedFields(byte[] bytes, int at, int length) {
        return List.of();
    }

    /** Throws a {@code SerializationException} if some JSON has a text such as {@code 12.000} in the place of any number. */
    default void expectUnambiguousNumbers(byte[] bytes, int at, int length) {}

    /** Returns true if {@link #expectedFields} has the same fields for all JSON that can be read. */
    default boolean hasFixedFields() {
        return false;
    }

    /** Returns the codec that decides about the bytes, if this one only wraps it. */
    default Codec<T> format() {
        return this;
    }

    /**
     * Returns the codec for keys, which writes equal objects as equal bytes (docs/internals/order.md#where-keys-are). Each call
     * has the same result.
     */
    default Codec<T> forKeys() {
        return this;
    }

    /** Returns the codec for the topics that other programs write. It does not fill in fields, as {@link #forState} does. */
    default Codec<T> forInput() {
        return this;
    }

    /** Returns the codec for the topics that other programs read. Each call has the same result. */
    default Codec<T> forOutput() {
        return this;
    }

    /** Like {@link #forOutput}, for the keys of a store. Their decimals have the form that they have in that store. */
    default Codec<T> forResults() {
        return forOutput();
    }

    /**
     * Returns the codec for stores and repartition topics. It writes the same bytes, except that the decimals in keys lose their
     * trailing zeros. It refuses an object that would not be read as it was written
     * (docs/internals/design/serialization.md), and reads a missing primitive field as 0. Each call has the same
     * result.
     */
    default Codec<T> forState() {
        return this;
    }

    /** Returns the JSON fields that this codec writes, by the tags of their classes. A class without a tag has "". */
    default Map<String, String> fields() {
        return Map.of();
    }

    /** Returns the class that this codec writes as JSON, or null if it writes anything else. */
    default @Nullable JsonClass jsonClass() {
        return null;
    }

    /** Returns the name for error messages. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Returns true if no function can change the objects that this codec reads, so that their bytes remain valid. */
    default boolean hasImmutableObjects() {
        return false;
    }

    /**
     * Returns why exchanges and caches must hold bytes instead of this codec's objects, for example "the component items
     * of Order is a List, which can be changed". Null if they may {@linkplain #canKeep keep} objects.
     */
    default @Nullable String whyConverted() {
        return "it is not declared as immutable";
    }

    /**
     * Returns true if an object can stand for its bytes: nothing can change it, writing it cannot fail, and reading
     * these bytes returns an equal object, whatever the topic and the headers are.
     */
    default boolean canKeep(Object value) {
        return false;
    }

    /** Returns true if nothing can change an object that this codec has read, so that a cache may return it again. */
    default boolean isImmutable(Object read) {
        return hasImmutableObjects() || whyConverted() == null;
    }

    /** Returns true if this codec {@linkplain #canKeep can keep} each object of a class, unless it is too large to stay on the heap for long. */
    default boolean canKeepAll(Class<?> type) {
        return false;
    }

    /** Returns an upper bound of the bytes of each {@linkplain #canKeep kept} object of a class, or {@link Integer#MAX_VALUE}. */
    default int maxKeptBytes(Class<?> type) {
        return Integer.MAX_VALUE;
    }

    /** Returns true if a Java record that this codec {@linkplain #canKeep can keep} has the same bytes as each equal one. */
    default boolean writesEqualRecordsAlike() {
        return false;
    }

    /** Returns true if this codec passes the headers of a record to a serde, which may read and change them. */
    default boolean usesHeaders() {
        return false;
    }

    /** Sets the headers for the following calls. Null means that there is no current record. */
    default void setHeaders(@Nullable Headers headers) {}

    /** Returns a field of the class that is no {@code Optional}, and that a row with fixed columns lacks. Returns null if there is none. */
    default @Nullable ExpectedField missingColumn(byte[] bytes, int at, int length) {
        JsonClass row = format().jsonClass();
        if (row == null || !readsJson()) {
            return null;
        }
        return expectedFields(bytes, at, length).stream()
                .filter(field ->
                        row.type().isAssignableFrom(field.owner()) && !field.isPresent() && !field.isOptional())
                .findFirst()
                .orElse(null);
    }
}
