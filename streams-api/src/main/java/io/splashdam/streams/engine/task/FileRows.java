package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.time.LineHeader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.header.Header;

/** Checks that the rows of files fit the class of their input (ADR 182). Owned by the task's thread. */
final class FileRows {
    private final String source;
    private final TaskMeter meter;
    private final Set<String> reportedFields = new HashSet<>();

    /** @param source the name of the node that reads the rows */
    FileRows(String source, TaskMeter meter) {
        this.source = source;
        this.meter = meter;
    }

    /**
     * Called after the operators have processed a record, as it was in the topic.
     *
     * @param includesAll true if records that are not rows of files must be readable too
     */
    void check(Row record, Codec<?> codec, Origin origin, boolean includesAll) {
        Field value = record.value();
        Header line = codec.readsJson() ? origin.line() : null;
        if ((line == null && !includesAll) || value.isNull() || value.length() < 0) {
            return;
        }
        expectReadable(record);
        if (line != null && LineHeader.isFirstRow(line)) {
            warnOfMissingColumns(codec.missingFields(value.bytes(), value.at(), value.length()), codec, line);
        }
    }

    /**
     * Deserializes a row that the operators have only copied, for example into the store of a table. Otherwise a bad row
     * would fail in a later lookup, which names another record. Reading it first would change the bytes that are copied.
     */
    private void expectReadable(Row record) {
        try {
            record.value().get();
        } catch (UnreadableRecord e) {
            throw OperatorFailure.ofRow(source, record, e);
        }
    }

    /** A missing column is no error, because a later operator may fill its field. */
    private void warnOfMissingColumns(List<String> fields, Codec<?> codec, Header line) {
        if (reportedFields.addAll(fields)) {
            meter.onMissingColumns(String.valueOf(LineHeader.describe(line)), String.join(", ", fields), codec.name());
        }
    }
}
