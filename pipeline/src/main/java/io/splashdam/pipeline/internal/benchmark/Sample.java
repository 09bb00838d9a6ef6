package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds the first records of a file, as its source would write them to the topic. Immutable. */
record Sample(String name, List<Row> rows) {
    private static final int MAX_RECORDS = 100_000;
    private static final long MAX_BYTES = 16 << 20;
    private static final long POLL_BYTES = 1 << 16;

    /** Holds a record with the fields of its value. */
    record Row(SourceRecord record, List<JsonField> fields) {
        Optional<JsonField> field(String name) {
            return fields.stream().filter(each -> each.name().equals(name)).findFirst();
        }
    }

    /** Reads a source once, or throws an {@link IllegalArgumentException} if it has no valid record. */
    static Sample read(String name, SourceConnector reader, boolean skipsBadRecords) {
        return read(name, reader, skipsBadRecords, MAX_RECORDS, MAX_BYTES);
    }

    /** Reads like {@link #read}, but all records. */
    static Sample readAll(String name, SourceConnector reader, boolean skipsBadRecords) {
        return read(name, reader, skipsBadRecords, Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Returns the bytes by which a record counts for the size of a poll. */
    static int sizeOf(SourceRecord record) {
        byte[] value = record.value();
        return 1 + (value == null ? 0 : value.length);
    }

    private static Sample read(
            String name, SourceConnector reader, boolean skipsBadRecords, int maxRecords, long maxBytes) {
        var rows = new Rows(name, skipsBadRecords);
        try (Source source = reader.open(SourceConnector.Context.once(name, Map.of()))) {
            boolean hasBacklog = true;
            while (hasBacklog && rows.all.size() < maxRecords && rows.bytes < maxBytes) {
                hasBacklog = source.poll(rows, POLL_BYTES);
                source.onCommitted();
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the sample of " + name + ": " + e.getMessage(), e);
        }
        if (rows.all.isEmpty()) {
            throw new IllegalArgumentException("the sample of " + name + " has no records");
        }
        return new Sample(name, rows.all.stream().limit(maxRecords).toList());
    }

    /** Returns all values of a field, or throws an {@link IllegalArgumentException} if there is none. */
    List<JsonField> valuesOf(String field) {
        List<JsonField> values =
                rows.stream().flatMap(row -> row.field(field).stream()).toList();
        if (values.isEmpty()) {
            throw new IllegalArgumentException("the sample of " + name + " has no field " + field + "; it has "
                    + rows.get(0).fields().stream().map(JsonField::name).toList());
        }
        return values;
    }

    private static final class Rows implements SourceOutput {
        private final List<Row> all = new ArrayList<>();
        private final String name;
        private final boolean skipsBadRecords;
        private long bytes;

        Rows(String name, boolean skipsBadRecords) {
            this.name = name;
            this.skipsBadRecords = skipsBadRecords;
        }

        @Override
        public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
            byte[] value = record.value();
            bytes += value == null ? 0 : value.length;
            all.add(new Row(record, JsonField.allOf(value)));
            return true;
        }

        @Override
        public void reject(String sourcePartition, String place, byte[] content, String reason) {
            if (!skipsBadRecords) {
                throw new IllegalArgumentException("the sample of " + name + ": " + place + ": " + reason);
            }
        }

        @Override
        public void setOffset(String sourcePartition, @Nullable String offset) {}
    }
}
