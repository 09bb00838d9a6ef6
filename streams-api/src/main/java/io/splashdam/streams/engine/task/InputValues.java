package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.metrics.AbsentFields;
import io.splashdam.streams.engine.metrics.ExpectedField;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.JsonClass;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;

/** Checks that the values of an input fit their class (ADRs 182 and 229). Owned by the task's thread. */
final class InputValues {
    /** So many records are all examined, as long as a field has not occurred. */
    private static final int FIRST_RECORDS = 1_000;

    /** One in so many of the other records is examined. */
    private static final int SAMPLE_INTERVAL = 1_021;

    private final String source;
    private final AbsentFields absent;
    private long examined;
    private int untilSample;

    /** True if no further sample can find an absent field. */
    private boolean hasSeenAllFields;

    /** @param source the name of the node that reads the values */
    InputValues(String source, AbsentFields absent) {
        this.source = source;
        this.absent = absent;
    }

    /**
     * Called after the operators have processed a record, as it was in the topic.
     *
     * @param includesAll true if all values must be readable, and not only rows of files and JSON that is stored
     */
    void check(Row record, Codec<?> codec, Origin origin, boolean includesAll) {
        Field value = record.value();
        boolean isJson = codec.readsJson();
        if ((!isJson && !includesAll) || value.isNull() || value.length() < 0) {
            return;
        }
        if (includesAll || origin.hasLine() || value.isHandedOver()) {
            expectReadable(record);
        }
        if (isJson && origin.isFirstRow()) {
            checkColumns(record, codec, String.valueOf(LineHeader.describe(origin.line())));
        }
        if (isJson && !hasSeenAllFields && --untilSample <= 0) {
            examine(value, codec);
        }
    }

    private void examine(Field value, Codec<?> codec) {
        List<ExpectedField> fields = codec.expectedFields(value.bytes(), value.at(), value.length());
        boolean isAnyAbsent = absent.add(fields);
        untilSample = ++examined < FIRST_RECORDS && isAnyAbsent ? 1 : SAMPLE_INTERVAL;
        hasSeenAllFields = !isAnyAbsent && !fields.isEmpty() && codec.hasFixedFields();
    }

    /**
     * Deserializes a row that the operators have only copied, for example into the store of a table. Otherwise a bad row
     * would fail in a later lookup, which names another record, or a missing primitive field would become 0. Reading it
     * first would change the bytes that are copied.
     */
    private void expectReadable(Row record) {
        try {
            record.value().get();
        } catch (UnreadableRecord e) {
            throw OperatorFailure.ofRow(source, record, e);
        }
    }

    /** A missing column is no error unless it is misspelled, because a later operator may fill its field. */
    private void checkColumns(Row record, Codec<?> codec, String line) {
        Field value = record.value();
        JsonClass row = codec.format().jsonClass();
        List<ExpectedField> missing = codec.expectedFields(value.bytes(), value.at(), value.length()).stream()
                .filter(field -> row != null && row.type().isAssignableFrom(field.owner()))
                .filter(field -> !field.isPresent() && !field.isOptional())
                .toList();
        for (ExpectedField field : missing) {
            String similar = field.similarName();
            if (similar != null) {
                var misspelled = new SerializationException(
                        "the file has no column for " + field.label() + ", but has " + similar + "; add @JsonAlias(\""
                                + similar + "\") if that is the column, or else declare the field as an Optional");
                throw OperatorFailure.ofRow(source, record, new UnreadableRecord(misspelled));
            }
            absent.addMissingColumn(field, line);
        }
    }
}
