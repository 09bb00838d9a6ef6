package io.splashdam.schemas.serde;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.serialization.Serde;
import tools.jackson.databind.JsonNode;

/**
 * Creates serdes for keys and values with a schema registry.
 *
 * <pre>{@code
 * builder.stream("orders", Consumed.with(Serdes.String(), SchemaSerdes.avro(Order.class)))
 * }</pre>
 *
 * <p>A topology and its test driver give them their registry. Anywhere else, call {@link Serde#configure} with {@code
 * schema.registry.url}. A method throws {@link IllegalArgumentException} if its class or schema is not supported.
 *
 * <p>A Java record may contain {@code boolean}, {@code int}, {@code long}, {@code float}, {@code double}, {@code String}, {@code
 * byte[]}, {@code UUID}, {@code BigDecimal}, {@code Instant}, {@code LocalDate}, enums, lists, maps with string keys, and other
 * records. Keys are compared by their bytes, so the serdes sort the maps in a key, and the properties of a {@code JsonNode}.
 *
 * <p>The schemas of stores are registered at the start, and any other schema when its first record is written. The serde of a generated
 * class finds the version that was registered from the same file, whatever the subjects of its references are, and also with Avro's
 * {@code stringType=String}. It adds the classes of its schema to Avro's list of trusted classes. With {@code use.latest.version}, an
 * Avro value with a field that the latest version lacks is refused.
 *
 * <p>A schema that the subject of an output refuses is a serialization error. In Apache's Kafka Streams and in the jar
 * that replaces it, a serde waits for an unavailable registry without a limit. With Apache's library, this requires
 * that you pass {@code application.id} to the serde's {@code configure}.
 *
 * <p>The registry compares a new version of a schema with earlier ones by these rules:
 *
 * <ul>
 *   <li>Avro follows the schema resolution of its specification, so a new field needs a default. A logical type must also keep its
 *       meaning, so a decimal keeps its scale, and {@code timestamp-millis} cannot become {@code timestamp-micros}.
 *   <li>Protobuf matches messages by name, and fields by number. A field must keep its encoding. You may change {@code int64} to
 *       {@code int32}, but larger values are then truncated.
 *   <li>JSON Schema requires that the reader accepts every document that the writer accepts. You can therefore add a property only to
 *       an object with {@code "additionalProperties": false}, and remove one only from other objects. To be able to add a branch
 *       later, use {@code anyOf} instead of {@code oneOf}.
 * </ul>
 *
 * <p>The bytes of a key contain the id of its schema. The same key with the ids 7 and 8 counts as two keys, possibly in different
 * partitions. For Protobuf, each change of the file counts. A store therefore refuses a changed or a generic schema of keys. An input
 * key with another schema than the application's is converted and repartitioned. If the store keeps the partitions of the producers,
 * such a key is a deserialization error.
 *
 * <p>With {@code auto.register.schemas=false}, stores and repartitionings still register a schema if no subject has it, under a
 * subject such as {@code APPLICATION-Total-1f0c9a2e-value}.
 *
 * <p>The sinks of a pipeline convert a value with a schema to JSON by these rules:
 *
 * <ul>
 *   <li>Numbers, and the decimals of Avro and Debezium, keep all their digits.
 *   <li>Dates, times, Protobuf's {@code Timestamp} and Debezium's intervals are text in ISO 8601.
 *   <li>Bytes are hexadecimal digits with PostgreSQL's prefix, which the sink {@code jdbc} writes to a binary column.
 *   <li>An unset field of Protobuf has its default, such as 0. It is null if the field is {@code optional}, is a message, or is in a
 *       {@code oneof}.
 *   <li>An Avro union of several records, maps or kinds of text is an object that names the branch:
 *       {@code {"shop.Opened":{"door":1}}}.
 *   <li>While the registry is unreachable, the sink retries for {@code errors.retry.timeout.ms}, and skips nothing.
 * </ul>
 *
 * <p>These rules apply to the {@code AvroConverter} for plugins of Kafka Connect:
 *
 * <ul>
 *   <li>If Confluent's converter is installed too, write {@code io.splashdam.worker.AvroConverter}.
 *   <li>The converter uses the registry of the worker, the pipeline or the embedded broker. For another registry, set
 *       {@code value.converter.schema.registry.url}. The other settings have the same prefix. Of Confluent's further settings, only
 *       {@code connect.meta.data} and {@code enhanced.avro.schema.support} have an effect.
 *   <li>A null stays null, even if its column has a default.
 *   <li>If the registry is unavailable, the task fails without skipping a record, also with {@code errors.tolerance=all}.
 * </ul>
 *
 * <p>The registry supports these formats:
 *
 * <ul>
 *   <li>Avro in the specification 1.12. It ignores {@code java-class}.
 *   <li>Protobuf in proto2, proto3, and the editions 2023 and 2024, without groups and without an {@code Any} in an option. The
 *       well-known types, those of {@code google/type} and those of {@code confluent} need no references.
 *   <li>JSON Schema in the drafts 4, 6, 7 (the default), 2019-09 and 2020-12, without {@code $dynamicRef} and {@code $recursiveRef}.
 * </ul>
 */
public final class SchemaSerdes {
    private SchemaSerdes() {}

    /** Returns a serde for a generated Avro class, a Java record, or a simple class such as {@code String}. */
    public static <T> Serde<T> avro(Class<T> type) {
        return of(AvroFormat.INSTANCE, type);
    }

    /** Returns a serde that reads all records as this schema, and writes only such records. */
    public static Serde<GenericRecord> avro(Schema schema) {
        return of(AvroFormat.INSTANCE, schema);
    }

    /** Returns a serde that reads and writes each record with its own schema. */
    public static Serde<GenericRecord> avro() {
        return new AvroSerde<>();
    }

    /** Returns a serde for a generated Protobuf class. */
    public static <T extends Message> Serde<T> protobuf(Class<T> type) {
        return of(ProtobufFormat.INSTANCE, type);
    }

    /** Returns a serde that reads all messages as this type, and writes only such messages. */
    public static Serde<DynamicMessage> protobuf(Descriptor type) {
        return of(ProtobufFormat.INSTANCE, type);
    }

    /** Returns a serde that reads and writes each message with its own schema. */
    public static Serde<DynamicMessage> protobuf() {
        return new ProtobufSerde<>();
    }

    /** Returns a serde for a Java record, from which it derives a JSON Schema. */
    public static <T> Serde<T> json(Class<T> type) {
        return of(JsonFormat.INSTANCE, type);
    }

    /** Returns a serde that reads any JSON, and writes it with the id of this JSON Schema. */
    public static Serde<JsonNode> json(String schema) {
        return of(JsonFormat.INSTANCE, schema);
    }

    private static <T> Serde<T> of(Format format, Object source) {
        return new SchemaSerde<>(format, format.bind(source));
    }
}
