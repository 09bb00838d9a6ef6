package io.splashdam.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.ISO_LOCAL_TIME;

import io.splashdam.connect.internal.format.TimeTexts;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.JulianFields;
import java.util.HexFormat;
import java.util.UUID;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.EnumLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.Float16LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntervalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.JsonLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.StringLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;

/** Converts the values of Parquet's primitive columns. Times become ISO 8601, and bytes become hexadecimal digits. */
final class Scalars {
    private Scalars() {}

    /** Returns the present value of a column as a {@link Boolean}, a {@link Number} or a {@link String}. */
    static Object of(ColumnReader values, PrimitiveType type) throws CharacterCodingException {
        LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
        boolean isUnsigned = logical instanceof IntLogicalTypeAnnotation integer && !integer.isSigned();
        return switch (type.getPrimitiveTypeName()) {
            case BOOLEAN -> values.getBoolean();
            case FLOAT -> values.getFloat();
            case DOUBLE -> values.getDouble();
            case INT32 -> {
                int number = values.getInteger();
                yield ofInteger(isUnsigned ? Integer.toUnsignedLong(number) : number, logical);
            }
            case INT64 -> {
                long number = values.getLong();
                yield isUnsigned ? new BigInteger(Long.toUnsignedString(number)) : ofInteger(number, logical);
            }
            case INT96 -> ofInt96(littleEndian(values.getBinary()));
            case BINARY, FIXED_LEN_BYTE_ARRAY -> ofBytes(values.getBinary(), logical);
        };
    }

    private static Object ofInteger(long number, LogicalTypeAnnotation logical) {
        return switch (logical) {
            case DecimalLogicalTypeAnnotation decimal -> BigDecimal.valueOf(number, decimal.getScale());
            case DateLogicalTypeAnnotation _ -> TimeTexts.of(LocalDate.ofEpochDay(number));
            case TimeLogicalTypeAnnotation time -> {
                long nanos = Duration.of(number, unit(time.getUnit())).toNanos();
                yield ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos));
            }
            case TimestampLogicalTypeAnnotation timestamp -> {
                Instant instant = Instant.EPOCH.plus(number, unit(timestamp.getUnit()));
                yield timestamp.isAdjustedToUTC() ? TimeTexts.of(instant) : TimeTexts.withoutZone(instant);
            }
            case null, default -> number;
        };
    }

    private static ChronoUnit unit(TimeUnit unit) {
        return switch (unit) {
            case MILLIS -> ChronoUnit.MILLIS;
            case MICROS -> ChronoUnit.MICROS;
            case NANOS -> ChronoUnit.NANOS;
        };
    }

    /** Spark writes an instant as the nanoseconds of its day in UTC, followed by the Julian day. */
    private static String ofInt96(ByteBuffer bytes) {
        long nanos = bytes.getLong();
        LocalDate day = LocalDate.EPOCH.with(JulianFields.JULIAN_DAY, bytes.getInt());
        return TimeTexts.of(day.atStartOfDay().plusNanos(nanos).toInstant(ZoneOffset.UTC));
    }

    static boolean isText(@Nullable LogicalTypeAnnotation logical) {
        return logical instanceof StringLogicalTypeAnnotation
                || logical instanceof EnumLogicalTypeAnnotation
                || logical instanceof JsonLogicalTypeAnnotation;
    }

    private static Object ofBytes(Binary bytes, LogicalTypeAnnotation logical) throws CharacterCodingException {
        if (isText(logical)) {
            return UTF_8.newDecoder().decode(bytes.toByteBuffer()).toString();
        }
        return switch (logical) {
            case DecimalLogicalTypeAnnotation decimal ->
                new BigDecimal(new BigInteger(bytes.getBytes()), decimal.getScale());
            case UUIDLogicalTypeAnnotation _ -> {
                ByteBuffer halves = ByteBuffer.wrap(bytes.getBytes());
                yield new UUID(halves.getLong(), halves.getLong()).toString();
            }
            case Float16LogicalTypeAnnotation _ ->
                Float.float16ToFloat(littleEndian(bytes).getShort());
            case IntervalLogicalTypeAnnotation _ -> ofInterval(littleEndian(bytes));
            case null, default -> "\\x" + HexFormat.of().formatHex(bytes.getBytes());
        };
    }

    /** An interval has months, days and milliseconds. A {@link Duration} can read its text if it has no months. */
    private static String ofInterval(ByteBuffer bytes) {
        long months = Integer.toUnsignedLong(bytes.getInt());
        long days = Integer.toUnsignedLong(bytes.getInt());
        Duration time = Duration.ofMillis(Integer.toUnsignedLong(bytes.getInt()));
        return "P" + (months == 0 ? "" : months + "M") + days + "D"
                + (time.isZero() ? "" : time.toString().substring(1));
    }

    private static ByteBuffer littleEndian(Binary bytes) {
        return ByteBuffer.wrap(bytes.getBytes()).order(ByteOrder.LITTLE_ENDIAN);
    }
}
