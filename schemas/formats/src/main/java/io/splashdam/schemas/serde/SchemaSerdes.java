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
