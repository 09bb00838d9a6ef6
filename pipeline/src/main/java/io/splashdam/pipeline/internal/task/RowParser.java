package io.splashdam.pipeline.internal.task;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.pipeline.internal.row.RowNames;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/** Finds the row of a record, and the fields that the record writes. Owned by the thread of the {@link SinkTask}. */
final class RowParser {
    /** The row exists. */
    private static final long FIRST_BIT = 1;

    private final RowFields fields;
    private final boolean keepsAbsentFields;
    private final Predicate<String> hasUnorderedKeys;
    private final RowNames names;
    private final JsonRow keyFields;
    private final JsonRow writtenFields;
    private final Map<TopicPartition, Integer> partitionIndexes = new HashMap<>();
    private final Map<String, Long> bitsByField = new HashMap<>();
    private final Digester digester = new Digester();
    private final PositionHeader.Writers writers = new PositionHeader.Writers();

    /** @param name a text such as {@code day=2026-03-02, city=Oslo} */
    record Parsed(String name, Digest row, RowWrite write) {}

    /**
     * @param keepsAbsentFields false if each record replaces its whole row
     * @param hasUnorderedKeys tells whether several tasks can write a key of a topic
     */
    RowParser(
            RowFields fields,
            boolean keepsAbsentFields,
            List<TopicPartition> partitions,
            Predicate<String> hasUnorderedKeys) {
        this.fields = fields;
        this.keepsAbsentFields = keepsAbsentFields;
        this.hasUnorderedKeys = hasUnorderedKeys;
        this.names = new RowNames(fields.key());
        this.keyFields = new JsonRow(fields.key());
        this.writtenFields = new JsonRow(fields.all());
        partitions.forEach(partition -> partitionIndexes.put(partition, partitionIndexes.size()));
    }

    RowFields fields() {
        return fields;
    }

    /**
     * Returns null if the record names no row, as when it leaves the key to the database.
     *
     * @param key the key as it is in the topic
     * @param headers also those that a sink does not see
     */
    @Nullable
    Parsed parse(SinkRecord decoded, byte @Nullable [] key, List<Header> headers) {
        String name = nameOf(decoded);
        long[] bitsAndHash = name == null ? null : writtenBy(decoded.value());
        if (name == null || bitsAndHash == null) {
            return null;
        }
        TopicPartition partition = decoded.partition();
        LineHeader.Place place = LineHeader.placeOf(headers);
        var write = new RowWrite(
                decoded.timestampMs(),
                place == null ? 0 : hash(place.source()),
                place == null ? 0 : place.number(),
                key == null ? 0 : hash(partition.topic()) + hash(new String(key, ISO_8859_1)),
                partitionIndexes.getOrDefault(partition, -1),
                hasUnorderedKeys.test(partition.topic()) ? writers.of(headers, partition.partition()) : 0,
                bitsAndHash[0],
                bitsAndHash[1]);
        byte[] identity = fields.key().isEmpty() ? decoded.key() : name.getBytes(UTF_8);
        return new Parsed(name, digester.add(identity).finish(), write);
    }

    private @Nullable String nameOf(SinkRecord record) {
        byte[] key = record.key();
        if (fields.key().isEmpty()) {
            return key == null ? null : new String(key, UTF_8);
        }
        List<String> parts = names.parts(key, record.value());
        if (parts == null) {
            return null;
        }
        StringJoiner name = new StringJoiner(", ");
        for (int i = 0; i < parts.size(); i++) {
            name.add(fields.key().get(i) + "=" + parts.get(i));
        }
        return name.toString();
    }

    /** Returns {@link RowWrite#fields} and {@link RowWrite#value}, or null for a value that the sink will reject. */
    private long @Nullable [] writtenBy(byte @Nullable [] value) {
        if (value == null || !keepsAbsentFields) {
            return new long[] {RowWrite.ALL_FIELDS, value == null ? 0 : hash(new String(value, ISO_8859_1))};
        }
        long[] bitsAndHash = {FIRST_BIT, 1};
        try {
            JsonRow.forEachField(value, (name, content) -> {
                long bit = bitOf(name);
                bitsAndHash[0] |= bit;
                bitsAndHash[1] += bit == 0 ? 0 : hash(bit + "=" + content);
            });
        } catch (BadRowException e) {
            return null;
        }
        return bitsAndHash;
    }

    /** Returns 0 for a field of the key, and for one that is not written. The fields from the 63rd on share a bit. */
    private long bitOf(String field) {
        if (keyFields.index(field) >= 0 || (!fields.all().isEmpty() && writtenFields.index(field) < 0)) {
            return 0;
        }
        String column = field.toLowerCase(Locale.ROOT).replace("_", "");
        return bitsByField.size() < Long.SIZE - 2
                ? bitsByField.computeIfAbsent(column, any -> 2L << bitsByField.size())
                : bitsByField.getOrDefault(column, Long.MIN_VALUE);
    }

    /** Returns FNV-1a with 64 bits. */
    private static long hash(String text) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }

    /** Returns a record that has been parsed, without the fields of some bits. */
    SinkRecord without(SinkRecord record, long bits) {
        StringJoiner json = new StringJoiner(",", "{", "}");
        try {
            JsonRow.forEachField(Objects.requireNonNull(record.value()), (name, content) -> {
                if ((bitOf(name) & bits) == 0) {
                    json.add(quoted(name) + ":" + (content instanceof String text ? quoted(text) : content));
                }
            });
        } catch (BadRowException e) {
            throw new IllegalStateException("Expected a value that has been read before, but " + e.getMessage(), e);
        }
        return new SinkRecord(
                record.partition(),
                record.offset(),
                record.timestampMs(),
                record.key(),
                json.toString().getBytes(UTF_8),
                record.headers(),
                record.topicId(),
                record.fieldTypes(),
                record.keyTypes());
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
    }

    /** Returns true if a key consists of the fields that name the row of a value, or of some of them. All records of the row then have it. */
    boolean isKeyOfRow(byte @Nullable [] decodedKey, byte[] value) {
        List<String> parts = names.parts(null, value);
        if (parts == null || decodedKey == null) {
            return parts == null;
        }
        if (parts.contains(new String(decodedKey, UTF_8))) {
            return true;
        }
        List<String> ofKey = new ArrayList<>();
        try {
            JsonRow.forEachField(decodedKey, (name, content) -> ofKey.add(String.valueOf(content)));
        } catch (BadRowException isNoObject) {
            return false;
        }
        return parts.containsAll(ofKey);
    }
}
