package io.splashdam.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.ISO_LOCAL_DATE_TIME;
import static java.time.format.DateTimeFormatter.ISO_LOCAL_TIME;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.JulianFields;
import java.util.HexFormat;
import java.util.UUID;
import org.apache.parquet.example.data.Group;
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

/** Converts the values of Parquet's primitive columns. Times become ISO 8601, and bytes become hexadecimal digits. */
final class Scalars {
    private Scalars() {}

    /** Returns a {@link Boolean}, a {@link Number} or a {@link String}. */
    static Object of(Group group, int field, int index, boolean readsBinaryAsString) throws CharacterCodingException {
        PrimitiveType type = group.getType().getType(field).asPrimitiveType();
        LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
        boolean isUnsigned = logical instanceof IntLogicalTypeAnnotation integer && !integer.isSigned();
        return switch (type.getPrimitiveTypeName()) {
            case BOOLEAN -> group.getBoolean(field, index);
            case FLOAT -> group.getFloat(field, index);
            case DOUBLE -> group.getDouble(field, index);
            case INT32 -> {
                int number = group.getInteger(field, index);
                yield ofInteger(isUnsigned ? Integer.toUnsignedLong(number) : number, logical);
            }
            case INT64 -> {
                long number = group.getLong(field, index);
                yield isUnsigned ? new BigInteger(Long.toUnsignedString(number)) : ofInteger(number, logical);
            }
            case INT96 -> ofInt96(littleEndian(group.getInt96(field, index)));
            case BINARY ->
                ofBytes(
                        group.getBinary(field, index),
                        logical == null && readsBinaryAsString ? LogicalTypeAnnotation.stringType() : logical);
            case FIXED_LEN_BYTE_ARRAY -> ofBytes(group.getBinary(field, index), logical);
        };
    }

    private static Object ofInteger(long number, LogicalTypeAnnotation logical) {
        return switch (logical) {
            case DecimalLogicalTypeAnnotation decimal -> BigDecimal.valueOf(number, decimal.getScale());
            case DateLogicalTypeAnnotation _ -> LocalDate.ofEpochDay(number).toString();
            case TimeLogicalTypeAnnotation time -> {
                long nanos = Duration.of(number, unit(time.getUnit())).toNanos();
                yield ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos));
            }
            case TimestampLogicalTypeAnnotation timestamp -> {
                Instant instant = Instant.EPOCH.plus(number, unit(timestamp.getUnit()));
                yield timestamp.isAdjustedToUTC()
                        ? instant.toString()
                        : ISO_LOCAL_DATE_TIME.format(LocalDateTime.ofInstant(instant, ZoneOffset.UTC));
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
        return day.atStartOfDay().plusNanos(nanos).toInstant(ZoneOffset.UTC).toString();
    }

    private static Object ofBytes(Binary bytes, LogicalTypeAnnotation logical) throws CharacterCodingException {
        return switch (logical) {
            case StringLogicalTypeAnnotation _, EnumLogicalTypeAnnotation _, JsonLogicalTypeAnnotation _ ->
                UTF_8.newDecoder().decode(bytes.toByteBuffer()).toString();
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
