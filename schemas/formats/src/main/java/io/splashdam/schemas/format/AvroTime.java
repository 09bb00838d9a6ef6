package io.splashdam.schemas.format;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Map;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** A logical type of Avro that counts units of time since an origin. */
record AvroTime(Temporal origin, ChronoUnit unit, Function<String, Temporal> parser) {
    private static final LocalDateTime LOCAL_EPOCH = LocalDate.EPOCH.atStartOfDay();
    private static final Map<String, AvroTime> BY_NAME = Map.of(
            "date", new AvroTime(LocalDate.EPOCH, ChronoUnit.DAYS, LocalDate::parse),
            "time-millis", new AvroTime(LocalTime.MIN, ChronoUnit.MILLIS, LocalTime::parse),
            "time-micros", new AvroTime(LocalTime.MIN, ChronoUnit.MICROS, LocalTime::parse),
            "time-nanos", new AvroTime(LocalTime.MIN, ChronoUnit.NANOS, LocalTime::parse),
            "timestamp-millis", new AvroTime(Instant.EPOCH, ChronoUnit.MILLIS, Instant::parse),
            "timestamp-micros", new AvroTime(Instant.EPOCH, ChronoUnit.MICROS, Instant::parse),
            "timestamp-nanos", new AvroTime(Instant.EPOCH, ChronoUnit.NANOS, Instant::parse),
            "local-timestamp-millis", new AvroTime(LOCAL_EPOCH, ChronoUnit.MILLIS, LocalDateTime::parse),
            "local-timestamp-micros", new AvroTime(LOCAL_EPOCH, ChronoUnit.MICROS, LocalDateTime::parse),
            "local-timestamp-nanos", new AvroTime(LOCAL_EPOCH, ChronoUnit.NANOS, LocalDateTime::parse));
    private static final Map<String, String> OF_DEBEZIUM = Map.of(
            "io.debezium.time.Date", "date",
            "io.debezium.time.Time", "time-millis",
            "io.debezium.time.MicroTime", "time-micros",
            "io.debezium.time.NanoTime", "time-nanos",
            "io.debezium.time.Timestamp", "local-timestamp-millis",
            "io.debezium.time.MicroTimestamp", "local-timestamp-micros",
            "io.debezium.time.NanoTimestamp", "local-timestamp-nanos");

    /** Also knows the times of Debezium, which have a name of Kafka Connect instead of a logical type. */
    static @Nullable AvroTime ofColumn(Schema type) {
        String name = OF_DEBEZIUM.get(String.valueOf(type.getProp("connect.name")));
        return name == null ? of(type) : BY_NAME.get(name);
    }

    static @Nullable AvroTime of(Schema type) {
        return type.getLogicalType() == null
                ? null
                : BY_NAME.get(type.getLogicalType().getName());
    }

    /** Returns the text in ISO 8601, or null for a time of day that is outside of the day. */
    @Nullable
    String format(long count) {
        Temporal time = origin.plus(count, unit);
        return time instanceof LocalTime && unit.between(origin, time) != count ? null : time.toString();
    }

    /** Returns the count of units, or null if the text is invalid or more precise than the unit. */
    @Nullable
    Long parse(String text) {
        try {
            Temporal time = parser.apply(text);
            long count = unit.between(origin, time);
            return origin.plus(count, unit).equals(time) ? count : null;
        } catch (DateTimeException | ArithmeticException e) {
            return null;
        }
    }
}
