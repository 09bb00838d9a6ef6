package io.splashdam.parquet.matrix;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Has a component of each type that stores, topics and connectors support. */
@SuppressWarnings("ArrayRecordComponent")
record EveryType(
        int id,
        Boolean paid,
        Byte tiny,
        Short small,
        Integer count,
        Long large,
        Float ratio,
        Double level,
        BigDecimal unitPrice,
        BigInteger serial,
        Character letter,
        String name,
        Status status,
        UUID uuid,
        byte[] bytes,
        Instant createdAt,
        LocalDate day,
        LocalTime time,
        LocalDateTime local,
        OffsetDateTime shifted,
        OffsetTime opens,
        ZonedDateTime zoned,
        Duration duration,
        Period period,
        Year year,
        YearMonth billed,
        MonthDay birthday,
        Month month,
        DayOfWeek weekday,
        ZoneId zone,
        ZoneOffset shift,
        Part part,
        Box<Part> box,
        Event event,
        List<Event> events,
        Set<Status> states,
        Map<String, Long> counts,
        Map<LocalDate, List<Box<BigDecimal>>> prices,
        long[] numbers,
        Optional<Long> maybe,
        Optional<String> note,
        Optional<Event> lastEvent) {
    enum Status {
        OPEN,
        PAID
    }

    record Part(String name, BigDecimal price, Double weight, byte[] code, Optional<Instant> soldAt) {}

    record Box<T>(T content) {}

    sealed interface Event permits Entry, Marker {}

    /** Has no enum among its members, so each of them can be a row. */
    sealed interface Entry extends Event permits Deposit, Withdrawal, Transfer {}

    record Deposit(int id, BigDecimal amount) implements Entry {}

    record Withdrawal(int id, BigDecimal amount) implements Entry {}

    record Transfer(int id, Instant sentAt, Box<Part> goods) implements Entry {}

    enum Marker implements Event {
        START,
        END
    }

    /** Has fewer components, because a primary key has at most 32 columns. */
    record Key(
            boolean paid,
            long large,
            double level,
            BigDecimal unitPrice,
            String name,
            Status status,
            UUID uuid,
            byte[] bytes,
            Instant createdAt,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            ZonedDateTime zoned,
            Duration duration,
            Box<Long> box,
            Event event,
            Set<Status> states) {}
}
