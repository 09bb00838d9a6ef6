package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.internal.row.BadRowException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A value for a column of MySQL that had an offset. MariaDB reads no offsets, so its text is the time in UTC without one. */
record MysqlInstant(LocalDateTime utc) {
    private static final Pattern WITH_OFFSET = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+(Z|[+-][\\d:]+)");

    /**
     * Converts a time with an offset, and returns any other value unchanged.
     *
     * @param kind the type of the field according to its schema or class, if it has one
     * @throws BadRowException if a column without a time zone would lose the offset
     */
    static Object of(SinkColumn column, Object value, FieldType.@Nullable Kind kind) throws BadRowException {
        if (!WITH_OFFSET.matcher(value.toString()).matches()) {
            return value;
        }
        OffsetDateTime time;
        try {
            time = OffsetDateTime.parse(value.toString().replace(' ', 'T'));
        } catch (DateTimeParseException e) {
            throw column.mismatch(value, "write a time in ISO 8601");
        }
        if (!column.column().hasTimeZone()
                && kind != FieldType.Kind.TIMESTAMPTZ
                && !time.getOffset().equals(ZoneOffset.UTC)) {
            throw column.mismatch(value, "it would lose its offset; use a column of the type TIMESTAMP");
        }
        return new MysqlInstant(LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC));
    }

    @Override
    public String toString() {
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(utc);
    }
}
