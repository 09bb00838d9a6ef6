package io.splashdam.connect.internal.http.sink;

import io.splashdam.connect.internal.parse.JsonText;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Converts records to operations of the bulk API, with the settings of a {@code BulkIndex}, which documents them. Pure. */
public record BulkOperations(String index, boolean isKeyIgnored, NullValues nullValues, boolean isDataStream) {
    private static final String TIMESTAMP = "@timestamp";

    /** Specifies how records without a value are handled. */
    public enum NullValues {
        DELETE,
        IGNORE,
        FAIL
    }

    /** Returns true if records with the same key are written to the same document. */
    public boolean isKeyed() {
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
