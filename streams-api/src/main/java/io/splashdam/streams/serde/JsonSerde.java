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
 *
 * <p>To write a field that is not public and has no getter, add {@code @JsonProperty}. Add {@code transient} or {@code @JsonIgnore} to
 * leave it out.
 *
 * <p>The input of a sealed interface may omit {@code @type} if exactly one class has its fields. {@code withTypes} writes
 * {@code @type}, but {@code JsonSerde.of(Deposit.class)} does not.
 *
 * <p>{@code JsonSerde.of(type, mapper)} uses only the rules of your own mapper. To start from the rules of this class, except those
 * for sealed interfaces, call {@code JsonSerde.newMapper().rebuild()}. The annotations of {@code com.fasterxml.jackson.annotation},
 * such as {@code @JsonProperty}, belong to both Jackson 2 and 3. A serde of your own can still use Jackson 2.
 *
 * <p>The fields of a record read these forms of exports:
 *
 * <ul>
 *   <li>{@code unitPrice} also reads {@code unit_price}, {@code Unit Price} and {@code UNIT_PRICE}.
 *   <li>A {@code boolean} reads {@code true}, {@code t}, {@code yes}, {@code y} and {@code 1}, and their opposites.
 *   <li>An enum reads the name of a constant, in upper or lower case. Other names are refused, unless a constant has
 *       {@code @JsonEnumDefaultValue}.
 *   <li>An {@code int} or {@code long} also reads {@code 5.0} and {@code 1e3}, but not {@code 1.5}.
 *   <li>A {@code double} also reads {@code NaN}, {@code inf} and {@code Infinity}. A fraction becomes the nearest {@code double}.
 *   <li>A {@code BigDecimal} has the digits of the file. {@code sqlite3 -json} writes 19.99 as {@code 19.989999999999998436}, so
 *       prefer its CSV.
 *   <li>A {@code List}, a {@code Set} or an array reads JSON, or an array of PostgreSQL such as {@code {a,"b c"}}.
 *   <li>A {@code LocalDate} reads any date that can mean only one day, such as {@code 2026-03-02}, {@code 2 Mar 2026} or
 *       {@code 25/03/2026}. In {@code 02.03.2026}, the day precedes the month.
 *   <li>A {@code LocalDateTime} reads such a date with a time, as in {@code 2026-01-01 00:46:40}, or alone for midnight. An
 *       {@code Instant} or {@code OffsetDateTime} reads such a time with {@code Z}, {@code +05:30} or {@code UTC}.
 *   <li>An empty field of CSV is null, and {@code ""} is an empty string. However, {@code psql --csv} and pandas write an empty string
 *       as an empty field.
 * </ul>
 *
 * <p>The pattern of {@code @JsonFormat} also applies to writing. When clocks are set back, a local time occurs twice. A field with
 * {@code timezone} refuses such a time, while {@code withEventTime} takes the earlier instant.
 *
 * <p>If a file or a table has no column for a field, the application stops, and no handler or {@code --skip} passes such input. If the
 * column is new, a recalculation reads the table of a database again.
 *
 * <p>A new class of a sealed interface can change existing keys, because a key has {@code @type} only if two classes have the same
 * fields. If you add {@code Withdrawal(long cents)} beside {@code Deposit(long cents)}, the key {@code {"cents":5}} becomes
 * {@code {"@type":"Deposit","cents":5}}.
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
