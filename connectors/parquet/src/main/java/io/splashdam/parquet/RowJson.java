package io.splashdam.parquet;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.format.RowInput.Row;
import io.splashdam.pipeline.internal.row.PlainObject;
import io.splashdam.pipeline.internal.row.TextBuffer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Collects the JSON of one row, and notes its key on the way. It is used again for the next row. Owned by one thread. */
final class RowJson {
    private final TextBuffer json = new TextBuffer();
    private final PlainObject checker = new PlainObject();
    private final boolean hasKey;

    /** Null if no column has exactly the name of the key. */
    private final @Nullable Type keyColumn;

    private @Nullable String failure;
    private boolean hasUnusualJson;
    private int keyAt;
    private int keyBytes;

    RowJson(GroupType schema, @Nullable String key) {
        this.hasKey = key != null;
        this.keyColumn = key != null && schema.containsField(key) ? schema.getType(key) : null;
    }

    TextBuffer json() {
        return json;
    }

    void begin() {
        json.clear();
        failure = null;
        hasUnusualJson = false;
        keyBytes = -1;
    }

    /** Notes the first reason. The row is still read to its end, so that all columns get to the next one. */
    void reject(String reason) {
        failure = failure == null ? reason : failure;
    }

    /** Checks the content of a column of JSON, which has just been written and may be anything. */
    boolean isPlainJson(int from) {
        boolean isPlain = checker.isValue(json.array(), from, json.size());
        hasUnusualJson |= !isPlain;
        return isPlain;
    }

    /** Called after the value of each field. Only an integer and a text without escapes are their own keys. */
    // A nested field may be equal to the column of the key.
    @SuppressWarnings("ReferenceEquality")
    void onField(Type field, int from) {
        if (field != keyColumn) {
            return;
        }
        byte[] bytes = json.array();
        boolean isText = bytes[from] == '"';
        int start = isText ? from + 1 : from;
        int end = isText ? json.size() - 1 : json.size();
        for (int at = start; at < end; at++) {
            if (isText ? bytes[at] == '\\' : bytes[at] != '-' && (bytes[at] < '0' || bytes[at] > '9')) {
                return;
            }
        }
        keyAt = start;
        keyBytes = end - start;
    }

    Row finish() throws BadFormat {
        if (failure != null) {
            throw new BadFormat(failure);
        }
        return new Row(json.toBytes(), !hasUnusualJson && (!hasKey || keyBytes >= 0), keyAt, keyBytes);
    }
}
