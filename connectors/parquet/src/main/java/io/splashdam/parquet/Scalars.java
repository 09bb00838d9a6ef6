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
    static Object of(Group group, int field, int index) throws CharacterCodingException {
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
            case BINARY, FIXED_LEN_BYTE_ARRAY -> ofBytes(group.getBinary(field, index), logical);
        };
    }

    private static Object ofInteger(long number, LogicalTypeAnnotation logical) {
        if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
            return BigDecimal.valueOf(number, decimal.getScale());
        } else if (logical instanceof DateLogicalTypeAnnotation) {
            return LocalDate.ofEpochDay(number).toString();
        } else if (logical instanceof TimeLogicalTypeAnnotation time) {
            long nanos = Duration.of(number, unit(time.getUnit())).toNanos();
            return ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos));
        } else if (logical instanceof TimestampLogicalTypeAnnotation timestamp) {
            Instant instant = Instant.EPOCH.plus(number, unit(timestamp.getUnit()));
            return timestamp.isAdjustedToUTC()
                    ? instant.toString()
                    : ISO_LOCAL_DATE_TIME.format(LocalDateTime.ofInstant(instant, ZoneOffset.UTC));
        }
        return number;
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
        if (logical instanceof StringLogicalTypeAnnotation
                || logical instanceof EnumLogicalTypeAnnotation
                || logical instanceof JsonLogicalTypeAnnotation) {
            return UTF_8.newDecoder().decode(bytes.toByteBuffer()).toString();
        } else if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
            return new BigDecimal(new BigInteger(bytes.getBytes()), decimal.getScale());
        } else if (logical instanceof UUIDLogicalTypeAnnotation) {
            ByteBuffer halves = ByteBuffer.wrap(bytes.getBytes());
            return new UUID(halves.getLong(), halves.getLong()).toString();
        } else if (logical instanceof Float16LogicalTypeAnnotation) {
            return ofFloat16(littleEndian(bytes).getShort());
        } else if (logical instanceof IntervalLogicalTypeAnnotation) {
            return ofInterval(littleEndian(bytes));
        }
        return "\\x" + HexFormat.of().formatHex(bytes.getBytes());
    }

    /** IEEE 754 gives it a sign, five bits of exponent and ten bits of fraction. */
    private static float ofFloat16(short bits) {
        int exponent = (bits >> 10) & 0x1f;
        int fraction = bits & 0x3ff;
        float sign = bits < 0 ? -1 : 1;
        if (exponent == 0x1f) {
            return fraction == 0 ? sign * Float.POSITIVE_INFINITY : Float.NaN;
        }
        return sign * (exponent == 0 ? Math.scalb((float) fraction, -24) : Math.scalb(1024f + fraction, exponent - 25));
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
