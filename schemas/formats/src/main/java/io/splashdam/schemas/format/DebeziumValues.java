package io.splashdam.schemas.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Prints the types that Debezium names in the property {@code connect.name} as the values of columns
 * (docs/internals/design/databases.md). A value whose meaning is uncertain keeps its form, so that a column of its type
 * refuses it.
 */
final class DebeziumValues {
    private static final String DECIMAL = "io.debezium.data.VariableScaleDecimal";
    private static final String STRUCTURED = "io.debezium.time.Structured";
    private static final int MAX_BITS = 1 << 20;

    /** Debezium converts a month to 30.4375 days, so a longer duration may have been an interval with months. */
    private static final Duration MONTH = Duration.ofHours(30 * 24 + 10).plusMinutes(30);

    /** The numbers that stand for PostgreSQL's infinity and -infinity. */
    private static final Set<Long> INFINITE_TIMESTAMPS =
            Set.of(Long.MAX_VALUE, Long.MIN_VALUE, 9223372036825200000L, -9223372036832400000L);

    private static final Set<Long> INFINITE_DATES = Set.of(2146033979L, -2147472691L);

    private DebeziumValues() {}

    private static String name(Schema type) {
        return String.valueOf(type.getProp("connect.name"));
    }

    /** Returns the type of the column, for {@link ParsedSchema#rowTypes}. Returns null for the types of others. */
    static @Nullable String rowType(Schema type) {
        return switch (name(type).replace(STRUCTURED, "io.debezium.time.")) {
            case DECIMAL -> "decimal";
            case "io.debezium.data.Uuid" -> "uuid";
            case "io.debezium.data.Bits", "io.debezium.time.ZonedTime" -> "text";
            case "io.debezium.time.Duration", "io.debezium.time.MicroDuration", "io.debezium.time.NanoDuration" ->
                "text";
            case "io.debezium.time.Date" -> "date";
            case "io.debezium.time.Time" -> "time";
            case "io.debezium.time.Timestamp" -> "timestamp";
            case "io.debezium.time.ZonedTimestamp" -> "timestamptz";
            default -> null;
        };
    }

    /** Returns the text of a duration, or of a time that is not a time of {@code java.time}. Otherwise returns null. */
    static @Nullable String text(Schema type, long value) {
        return switch (name(type)) {
            case "io.debezium.time.MicroDuration" -> interval(Duration.of(value, ChronoUnit.MICROS));
            case "io.debezium.time.NanoDuration" -> interval(Duration.ofNanos(value));
            case "io.debezium.time.Time" -> beyondTheDay(Duration.ofMillis(value));
            case "io.debezium.time.MicroTime" -> beyondTheDay(Duration.of(value, ChronoUnit.MICROS));
            case "io.debezium.time.NanoTime" -> beyondTheDay(Duration.ofNanos(value));
            case "io.debezium.time.Date" -> INFINITE_DATES.contains(value) ? infinity(value > 0) : null;
            case "io.debezium.time.Timestamp", "io.debezium.time.MicroTimestamp", "io.debezium.time.NanoTimestamp" ->
                INFINITE_TIMESTAMPS.contains(value) ? infinity(value > 0) : null;
            default -> null;
        };
    }

    private static @Nullable String interval(Duration duration) {
        return duration.abs().compareTo(MONTH) < 0 ? duration.toString() : null;
    }

    /** PostgreSQL has the time 24:00, and MySQL's times range from -838 to 838 hours. */
    private static @Nullable String beyondTheDay(Duration time) {
        Duration size = time.abs();
        return time.isNegative() || time.toDays() > 0
                ? (time.isNegative() ? "-" : "")
                        + clock(size.toHours(), size.toMinutesPart(), size.toSecondsPart(), size.toNanosPart())
                : null;
    }

    private static String clock(long hours, long minutes, long seconds, long nanos) {
        return String.format(Locale.ROOT, "%02d:%02d:%02d.%09d", hours, minutes, seconds, nanos)
                .replaceFirst("\\.?0{1,9}$", "");
    }

    private static String infinity(boolean isPositive) {
        return isPositive ? "infinity" : "-infinity";
    }

    /** Returns the digits of a bit string. Returns null for other bytes, and if Debezium has not kept their number. */
    static @Nullable String bits(Schema type, byte[] littleEndian) {
        if (!name(type).equals("io.debezium.data.Bits")
                || !(type.getObjectProp("connect.parameters") instanceof Map<?, ?> parameters)
                || !String.valueOf(parameters.get("length")).matches("\\d{1,7}")) {
            return null;
        }
        int length = Integer.parseInt(String.valueOf(parameters.get("length")));
        BitSet bits = BitSet.valueOf(littleEndian);
        if (length > MAX_BITS || bits.length() > length) {
            return null;
        }
        StringBuilder digits = new StringBuilder(length);
        for (int i = length - 1; i >= 0; i--) {
            digits.append(bits.get(i) ? '1' : '0');
        }
        return digits.toString();
    }

    /** Returns true for a record that is one value, which {@link #write} prints. */
    static boolean isValue(Schema record) {
        return name(record).equals(DECIMAL) || name(record).startsWith(STRUCTURED);
    }

    /** Prints a decimal without a fixed scale, or a value of {@code time.precision.mode=structured}. */
    static void write(Schema record, Map<String, Object> fields, JsonGenerator out) throws IOException {
        if (fields.get("value") instanceof byte[] unscaled) {
            long scale = number(fields, "scale");
            if (Math.abs(scale) > Json.MAX_DIGITS || unscaled.length > Json.MAX_DIGITS) {
                throw new IOException("A decimal has too many digits.");
            }
            out.writeNumber(new BigDecimal(new BigInteger(unscaled), (int) scale).toPlainString());
        } else if (fields.get("specialValue") instanceof String special) {
            out.writeString(special.endsWith("_INFINITY") ? infinity(special.startsWith("POSITIVE")) : special);
        } else if (name(record).endsWith("Duration")) {
            BigDecimal seconds =
                    BigDecimal.valueOf(number(fields, "nanos"), 9).add(BigDecimal.valueOf(number(fields, "seconds")));
            out.writeString(
                    "P" + number(fields, "years") + "Y" + number(fields, "months") + "M" + number(fields, "days")
                            + "DT" + number(fields, "hours") + "H" + number(fields, "minutes") + "M"
                            + seconds.stripTrailingZeros().toPlainString() + "S");
        } else {
            out.writeString(time(fields));
        }
    }

    private static String time(Map<String, Object> fields) {
        StringBuilder text = new StringBuilder();
        if (fields.containsKey("year")) {
            text.append(LocalDate.of(
                    (int) number(fields, "year"), (int) number(fields, "month"), (int) number(fields, "day")));
        }
        if (fields.containsKey("hour")) {
            text.append(text.isEmpty() ? "" : "T")
                    .append(clock(
                            number(fields, "hour"),
                            number(fields, "minute"),
                            number(fields, "second"),
                            number(fields, "nanos")));
        }
        if (fields.containsKey("offsetSeconds")) {
            text.append(ZoneOffset.ofTotalSeconds((int) number(fields, "offsetSeconds")));
        }
        return text.toString();
    }

    private static long number(Map<String, Object> fields, String name) {
        return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }
}
