package io.splashdam.streams.serde;

import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts objects to JSON and back: {@code JsonSerde.of(Order.class)}. The classes of {@code java.time} are ISO 8601
 * text. Unknown fields are ignored, and a missing field is null, or an empty {@code Optional}. Thread-safe.
 *
 * <p>It also reads the usual exports of databases: {@code unit_price} fits {@code unitPrice}, a time may be {@code
 * 2026-01-01 00:46:40}, a boolean {@code t} or {@code 1}, and an integer {@code 5.0}. {@code @JsonFormat} declares
 * another pattern of a time, or the zone of texts that have none.
 *
 * <p>JSON that would be read with a wrong or lost value causes a {@link SerializationException}:
 *
 * <ul>
 *   <li>a primitive field that is missing or null in an input. In a stored value, a field that the class has gained is 0
 *   <li>a fraction for an integer, a number outside the range of its type, or a number for an enum or a time
 *   <li>a time without a zone for an {@code Instant}, or a time with a zone for a {@code LocalDateTime}
 *   <li>a field that occurs twice, or text after the end of the value
 * </ul>
 *
 * <p>So does writing an object with a field that would be left out, because it is not public and has no getter.
 *
 * <p>A sealed interface needs no annotations. Its JSON names the class: {@code {"@type":"Deposit","cents":5}}. The
 * classes of Kotlin require {@code jackson-module-kotlin} on the class path.
 *
 * <p>In a store or a repartition topic, an object that would behave differently after it has been read stops the
 * application. An example is a {@code TreeSet} with a comparator, which {@code StreamsBuilder.withTypes} can store.
 *
 * <p>A {@code BigDecimal} in the key of a store or a repartition topic loses its trailing zeros, so 7.5 and 7.50 are one key.
 *
 * <p>The serde uses Jackson 3. It throws an {@link IllegalArgumentException} for a class with a {@code JsonNode} or an
 * annotation of {@code com.fasterxml.jackson.databind}, because Jackson 3 would convert that class differently.
 *
 * <p>The text {@code null} in a topic is read like a tombstone.
 *
 * <p>A store keeps a sorted or an enum collection only if the field is declared with its class, such as {@code TreeSet} instead of
 * {@code Set}. It refuses a subclass, a value that Jackson would leave out or change, and a time that is more precise than the
 * pattern of its field. A text that does not have the form of that pattern is read as ISO 8601.
 *
 * <p>A column or an enum constant with the exact name takes precedence. Without a column {@code unitPrice}, a file with both {@code
 * unit_price} and {@code UNIT_PRICE} is refused. From 2<sup>53</sup> on, an integer such as {@code 1e16} is refused, because it may
 * have been rounded. An integer for a {@code double} is refused if its digits would change.
 *
 * <p>In a list or a map, each element of a sealed interface, or of a class with {@code @JsonTypeInfo}, names its class. {@code
 * Consumed.of(Event[].class)} reads such a list.
 */
public final class JsonSerde<T> implements Serde<T> {
    static final ObjectMapper DEFAULT_MAPPER = JsonCodec.asDefault(MapperRules.builder());

    private final JsonCodec<T> codec;

    private JsonSerde(Class<T> type, ObjectMapper mapper, boolean hasDefaultRules) {
        this.codec = new JsonCodec<>(type, mapper, hasDefaultRules, false);
    }

    /** Creates a serde with the rules that are described above. */
    public static <T> JsonSerde<T> of(Class<T> type) {
        return new JsonSerde<>(type, DEFAULT_MAPPER, true);
    }

    /** Creates a serde with a mapper that the application has configured. Only the mapper's rules apply, but {@linkplain #forKeys keys} are sorted. */
    public static <T> JsonSerde<T> of(Class<T> type, ObjectMapper mapper) {
        return new JsonSerde<>(type, mapper, false);
    }

    /**
     * Returns a new mapper with the rules of {@link #of(Class)}. An application adds its own rules with {@code rebuild()}.
     * The mapper has no rule for sealed types, so that the application can choose their format.
     */
    public static JsonMapper newMapper() {
        return MapperRules.builder().build();
    }

    /**
     * Returns a serde that sorts maps and sets, so that equal keys have equal bytes. A topology does this for its keys
     * by itself. Call this method for the keys of a {@code KafkaProducer}, or inside another serde.
     */
    public Serde<T> forKeys() {
        return codec.forKeys();
    }

    @Override
    public Serializer<T> serializer() {
        return codec.serializer();
    }

    @Override
    public Deserializer<T> deserializer() {
        return codec.deserializer();
    }
}
