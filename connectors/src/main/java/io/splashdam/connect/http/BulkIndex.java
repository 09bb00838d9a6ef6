package io.splashdam.connect.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.splashdam.connect.format.JsonText;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the index and the documents that the sink writes through the bulk API of Elasticsearch and OpenSearch.
 * Pure.
 *
 * @param index {@code index}: name of the index, alias or data stream
 * @param isKeyIgnored {@code key.ignore}: true writes a document for each record, false writes one document for all
 *     records with the same key
 * @param nullValues {@code behavior.on.null.values}
 * @param isDataStream {@code data.stream}: documents are only added, each with the field {@code @timestamp}
 */
public record BulkIndex(String index, boolean isKeyIgnored, NullValues nullValues, boolean isDataStream) {
    private static final String TIMESTAMP = "@timestamp";

    /** Specifies how records without a value are handled. */
    public enum NullValues {
        /** Deletes the document with the record's key. */
        DELETE,

        /** Skips the record. */
        IGNORE,

        /** Rejects the record, which {@code errors.tolerance} then handles. */
        FAIL
    }

    /** Validates the settings. */
    public BulkIndex {
        if (index.isEmpty()) {
            throw new IllegalArgumentException("index: expected the name of the index with format=bulk");
        }
        if (isDataStream && nullValues == NullValues.DELETE) {
            throw new IllegalArgumentException("behavior.on.null.values=delete: expected ignore or fail with"
                    + " data.stream=true, since data streams are append-only");
        }
    }

    /** Returns the defaults for an index whose document ids are the records' keys. */
    public static BulkIndex of(String index) {
        return new BulkIndex(index, false, NullValues.DELETE, false);
    }

    /** Returns true if records with the same key are written to the same document. */
    boolean isKeyed() {
        return !isKeyIgnored && !isDataStream;
    }

    /** Returns the id of the record's document. */
    String id(SinkRecord record) {
        byte[] key = record.key();
        return isKeyed() && key != null ? DocumentId.of(key) : record.id();
    }

    /** Returns true if the record is skipped. */
    boolean isSkipped(SinkRecord record) {
        boolean hasDocument = isKeyed() && record.key() != null;
        return record.value() == null
                && (nullValues == NullValues.IGNORE || (nullValues == NullValues.DELETE && !hasDocument));
    }

    /** Returns the reason why the record cannot be written, or null if it can. */
    @Nullable
    String rejectionReason(SinkRecord record) {
        byte[] value = record.value();
        if (value == null) {
            return nullValues == NullValues.FAIL ? "the value is null (behavior.on.null.values=fail)" : null;
        }
        JsonNode document = JsonTrees.parse(value);
        if (isDataStream && record.timestampMs() < 0 && !document.has(TIMESTAMP)) {
            return "has neither a timestamp nor the field " + TIMESTAMP + ", which data.stream=true requires";
        }
        return document.isObject() ? null : "the value is not a JSON object";
    }

    /** Returns the name of the operation in requests and responses. */
    String operation(SinkRecord record) {
        return record.value() == null ? "delete" : isDataStream ? "create" : "index";
    }

    /** Appends the lines of one record to the body of a request. */
    void write(SinkRecord record, ByteArrayOutputStream body) {
        Map<String, String> target = Map.of("_index", index, "_id", id(record));
        line(JsonTrees.bytes(JsonTrees.tree(Map.of(operation(record), target))), body);
        byte[] value = record.value();
        if (value != null) {
            line(document(record, value), body);
        }
    }

    /** Returns the value unchanged, unless it contains line ends or lacks the timestamp. */
    private byte[] document(SinkRecord record, byte[] value) {
        if (!isDataStream || JsonTrees.parse(value).has(TIMESTAMP)) {
            return JsonTrees.oneLine(value);
        }
        byte[] object = JsonText.compact(value);
        String field = "\"" + TIMESTAMP + "\":\"" + Instant.ofEpochMilli(record.timestampMs()) + "\"";
        ByteArrayOutputStream document = new ByteArrayOutputStream();
        document.write(object, 0, object.length - 1);
        document.writeBytes(((object[1] == '}' ? "" : ",") + field + "}").getBytes(StandardCharsets.UTF_8));
        return document.toByteArray();
    }

    private static void line(byte[] json, ByteArrayOutputStream body) {
        body.writeBytes(json);
        body.write('\n');
    }
}
