package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the values of a row's key columns from the key of a record. Immutable and thread-safe. */
public final class RecordKey {
    private final List<String> columns;
    private final JsonRow names;
    private final JsonRow all;
    private final boolean isGiven;

    /**
     * Creates the reader for some key columns.
     *
     * @param all all columns of the table
     * @param isGiven false for a primary key that the user has not named, which need not be the key of the records
     */
    public RecordKey(List<String> columns, List<String> all, boolean isGiven) {
        this.all = new JsonRow(all);
        this.columns = List.copyOf(columns);
        this.names = new JsonRow(columns);
        this.isGiven = isGiven;
    }

    public boolean contains(String field) {
        return names.index(field) >= 0;
    }

    /** Reads the fields of a record's value. With {@code pk.mode=record_key}, its key provides those of the key columns. */
    public void forEachField(SinkRecord record, byte[] value, boolean usesKey, JsonRow.FieldVisitor visitor)
            throws BadRowException {
        if (!usesKey) {
            JsonRow.forEachField(value, visitor);
            return;
        }
        @Nullable Object[] key = read(record.key());
        for (int i = 0; i < key.length; i++) {
            visitor.visit(columns.get(i), key[i]);
        }
        JsonRow.forEachField(value, (name, field) -> {
            if (!contains(name)) {
                visitor.visit(name, field);
            }
        });
    }

    /** Returns the type of a field that {@link #forEachField} visits, or null if it is unknown. */
    public @Nullable FieldType typeOf(SinkRecord record, String field) {
        FieldType ofValue = record.fieldTypes().get(field);
        if (ofValue != null || record.keyTypes().isEmpty() || !contains(field)) {
            return ofValue;
        }
        for (Map.Entry<String, FieldType> part : record.keyTypes().entrySet()) {
            if (columns.size() == 1 || names.index(part.getKey()) == names.index(field)) {
                return part.getValue();
            }
        }
        return null;
    }

    /** Returns the field of a record's value for each key column. */
    @Nullable
    public Object[] readValue(byte[] value) throws BadRowException {
        @Nullable Object[] values = names.read(value);
        int absent = Arrays.asList(values).indexOf(JsonRow.ABSENT);
        if (absent >= 0) {
            throw missing(columns.get(absent));
        }
        return values;
    }

    /** Returns a value for each key column. */
    @Nullable
    public Object[] read(byte @Nullable [] key) throws BadRowException {
        if (key == null) {
            throw new BadRowException("the record has no key, so it does not name a row");
        }
        String text = new String(key, UTF_8);
        if (text.indexOf('\0') >= 0 || !Arrays.equals(text.getBytes(UTF_8), key)) {
            throw new BadRowException(
                    "the key is binary, so it does not name a row; write keys as text, as JSON or with a schema,"
                            + " or name the class of a number with key.class"
                            + PipelineRemedies.inJava("sink(topic, sink, Long.class, Row.class)"));
        }
        Map<String, @Nullable Object> fields = fields(key);
        @Nullable Object[] values = names.absent();
        fields.forEach((name, value) -> {
            if (contains(name)) {
                values[names.index(name)] = value;
            }
        });
        boolean namesNoColumn = fields.keySet().stream().allMatch(name -> all.index(name) < 0);
        if (isGiven && columns.size() == 1 && fields.size() <= 1 && namesNoColumn) {
            values[0] = fields.isEmpty() ? text : fields.values().iterator().next();
        } else if (fields.size() != columns.size() || Arrays.asList(values).contains(JsonRow.ABSENT)) {
            throw new BadRowException("the key does not name a row; expected a JSON object with the fields "
                    + String.join(", ", columns) + ", or a text and a single column in key.columns");
        }
        return values;
    }

    /** Returns no fields for a key that is a single value, which includes MongoDB's {@code {"$oid":"a1"}}. */
    private static Map<String, @Nullable Object> fields(byte[] key) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        if (key.length > 2 && key[0] == '{' && key[2] != '$') {
            try {
                JsonRow.forEachField(key, fields::put);
            } catch (BadRowException isText) {
                fields.clear();
            }
        }
        return fields;
    }

    public static BadRowException missing(String column) {
        return new BadRowException("the value has no field " + column + ", which belongs to the key of the row;"
                + " to take it from the key of the record, set key.columns and pk.mode=record_key"
                + PipelineRemedies.inJava("upsertingByRecordKey"));
    }
}
