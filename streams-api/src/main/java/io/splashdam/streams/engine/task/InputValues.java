package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.metrics.AbsentFields;
import io.splashdam.streams.engine.metrics.ExpectedField;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.SerializationException;

/**
 * Checks that the values of an input fit their class (docs/internals/design/serialization.md). Owned by the task's
 * thread.
 */
final class InputValues {
    /** So many records are all examined, as long as a field has not occurred. */
    private static final int FIRST_RECORDS = 1_000;

    /** One in so many of the other records is examined. */
    private static final int SAMPLE_INTERVAL = 1_021;

    private static final int MAX_NAMED_COLUMNS = 10;

    private static final Remedy REREAD = Remedy.command(
            "recalculate", " --reread NAME", "`pipeline.recalculate(new RecalculateOptions().reread(NAME))`");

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

    /**
     * Called before the operators get the first row of a file or table with fixed columns. That row cannot be skipped, because all other rows
     * lack the column too.
     */
    void expectColumns(Field value, Codec<?> codec, Origin origin) {
        ExpectedField field =
                value.length() < 0 ? null : codec.missingColumn(value.bytes(), value.at(), value.length());
        if (field != null) {
            throw new OperatorFailure(source, origin, new UnreadableRecord(noColumn(field, origin)));
        }
    }

    private static SerializationException noColumn(ExpectedField field, Origin origin) {
        String similar = field.similarName();
        List<String> unused = similar != null ? List.of(similar) : field.unknown();
        String named = unused.stream().limit(MAX_NAMED_COLUMNS).collect(Collectors.joining(", "));
        String others = named + (unused.size() > MAX_NAMED_COLUMNS ? " and more" : "");
        String alias = "add @JsonAlias(\"" + (unused.size() == 1 ? named : "COLUMN") + "\") to the field";
        String optional = "declare the field as an Optional";
        if (LineHeader.describe(origin.line()) != null) {
            String remedy = unused.isEmpty()
                    ? "; add the column,"
                    : ", but has " + others + ", which no field reads; " + alias + " if its column has another name,";
            return new SerializationException(
                    "the file has no column for " + field.label() + remedy + " or else " + optional);
        }
        // The row of a database stays in the topic, also if its table has got the column since.
        return new SerializationException("a row was read while its table had no column for " + field.label()
                + (unused.isEmpty() ? "" : ", but had " + others + ", which no field reads")
                + ". If the table has the column now, use "
                + REREAD + " with the name of its source. Otherwise " + (unused.isEmpty() ? "" : alias + ", or ")
                + optional);
    }
}
