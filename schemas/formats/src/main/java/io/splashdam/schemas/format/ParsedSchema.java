package io.splashdam.schemas.format;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A valid schema with its references. It is immutable and thread-safe.
 *
 * <p>A <i>payload</i> is what follows the magic byte and the id in Confluent's wire format. For Protobuf, it begins with
 * the indexes of the message.
 */
public interface ParsedSchema {
    /** Returns the format. */
    SchemaType type();

    /** Returns the text that a registry stores and returns. For Protobuf, that is never Base64. */
    String text();

    /** Returns a text that is equal for schemas that differ only in spelling, such as white space and comments. */
    String identity();

    /** Returns a text that is equal for a registered schema and its generated class. It includes the references. */
    String resolvedIdentity();

    /** Throws {@link InvalidSchemaException} for a name that only an import accepts, because many clients refuse it. */
    default void requirePortableNames() {}

    /** Returns the same schema with those parts sorted whose order means nothing, for {@code normalize=true}. */
    ParsedSchema normalized();

    /** Returns the form for {@code format=serialized}: Protobuf's descriptor in Base64, and otherwise the text. */
    String serialized();

    /**
     * Says why this schema cannot read all data that was written with another one.
     *
     * @return a sentence for each reason, which names the field; empty if all data can be read
     */
    default List<String> whyCannotRead(ParsedSchema writer) {
        return whyCannotRead(writer, Steps.forComparisons());
    }

    /** Compares within a limit that other comparisons share. */
    List<String> whyCannotRead(ParsedSchema writer, Steps shared);

    /**
     * Returns a function that converts payloads of another schema of this format, or throws if a field would be lost.
     *
     * @param message the full name of the payloads' Protobuf message
     */
    UnaryOperator<byte[]> converterFrom(ParsedSchema writer, String message);

    /** Is like {@link #whyCannotRead}, but also refuses what the format allows at the price of truncated or rounded values. */
    default List<String> whyCannotReadExactly(ParsedSchema writer) {
        return whyCannotRead(writer);
    }

    /**
     * Returns a payload as one line of JSON. The position of the buffer does not change.
     *
     * <p>In Avro, decimals are numbers, dates and times are in ISO 8601, and bytes are in Base64. A union names its branch only if two
     * branches are objects, or two are strings. Protobuf has its standard JSON mapping, with the names of the .proto file and with
     * default values. Fields that are not in this schema are left out.
     *
     * @throws org.apache.kafka.common.errors.SerializationException if it was not written with this schema
     */
    String toJson(ByteBuffer payload);

    /** Returns a payload like {@link #toJson}, but in the form for the columns of a table that docs/guides/schemas.md describes. */
    default String toRow(ByteBuffer payload) {
        return toJson(payload);
    }

    /**
     * Returns the types of the fields that {@link #toRow} prints, in their order, with the names of the connectors'
     * {@code FieldType}. The map is empty if the payload has no fields, and the same instance for payloads of one type.
     */
    Map<String, String> rowTypes(ByteBuffer payload);

    /**
     * Returns the payload for JSON in the form of {@link #toJson}.
     *
     * @param message the name of a Protobuf message, or null for the first one
     * @throws org.apache.kafka.common.errors.SerializationException if the JSON does not fit; it names the field
     */
    byte[] fromJson(String json, @Nullable String message);

    /** Converts like {@link #fromJson}, but the fields of an object may be texts instead of numbers, as in a row of CSV. */
    default byte[] fromCells(String json, @Nullable String message) {
        return fromJson(json, message);
    }
}
