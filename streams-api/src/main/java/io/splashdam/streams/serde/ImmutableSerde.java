package io.splashdam.streams.serde;

import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Declares that the objects of a serde can stand for their bytes. Stores and repartitionings within a process then keep
 * the objects, and call the serde only when a value enters or leaves the process: {@code
 * ImmutableSerde.of(new OrderSerde())}. A {@link JsonSerde} of a record without
 * collections needs no declaration.
 *
 * <p>The declaration is a promise about every value of the serde:
 *
 * <ul>
 *   <li>Nothing changes it, or an object that it refers to.
 *   <li>Writing it does not fail, and reading these bytes returns an {@linkplain Object#equals equal} object, which
 *       is written as the same bytes. A set or a map must therefore be written in a fixed order.
 *   <li>That holds for any topic and headers, and the serializer adds no headers.
 *   <li>The serializer is thread-safe, because queries call it.
 * </ul>
 *
 * <p>If the promise is broken, results depend on when commits happen. {@link io.splashdam.streams.TopologyTestDriver}
 * therefore converts every value, and throws an {@link AssertionError} if one is read back differently or is changed
 * afterwards. Adding or removing the declaration does not change the stored bytes.
 *
 * <p>A record needs the declaration if it has further getters, a time with the name of a zone, or Jackson annotations that do more
 * than name or order its fields.
 *
 * <p>Some data is converted with any serde: keys, records without a key, records in a repartition topic or in a cycle, records that
 * wait in a {@code delay} or {@code suppress}, the changes of a table that is grouped again, the rows of global tables, and the
 * entries of stores with headers.
 */
public class ImmutableSerde<T> implements Serde<T> {
    private final Serde<T> inner;

    /** Lets a subclass be named in {@code default.value.serde}. */
    protected ImmutableSerde(Serde<T> inner) {
        this.inner = Objects.requireNonNull(inner, "serde cannot be null");
    }

    /** Returns a serde that calls another one, and has this declaration. */
    public static <T> Serde<T> of(Serde<T> serde) {
        return new ImmutableSerde<>(serde);
    }

    /** Returns the serde that is called. */
    public final Serde<T> inner() {
        return inner;
    }

    @Override
    public final Serializer<T> serializer() {
        return inner.serializer();
    }

    @Override
    public final Deserializer<T> deserializer() {
        return inner.deserializer();
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        inner.configure(configs, isKey);
    }

    @Override
    public void close() {
        inner.close();
    }
}
