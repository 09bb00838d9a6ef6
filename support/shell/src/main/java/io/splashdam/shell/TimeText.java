package io.splashdam.shell;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Parses times from the command line: milliseconds since 1970, {@code 2026-11-21T02:30:00.000} and {@code 2026-11-21}
 * (in UTC unless the text contains an offset), and durations like {@code PT1H} or {@code P2D}, which are subtracted
 * from the current time. Stateless.
 */
public final class TimeText {
    /** Describes the accepted formats, for error messages. */
    public static final String FORMATS = "write 2026-11-21T02:30:00, milliseconds since 1970, or PT1H for an hour ago";

    private TimeText() {}

    /** Parses a time in any of the formats. Returns empty if the text has none of them. */
    public static Optional<Instant> any(String text, InstantSource clock) {
        if (text.matches("\\d{1,18}")) {
            return Optional.of(Instant.ofEpochMilli(Long.parseLong(text)));
        }
        return dateTime(text).or(() -> ago(text, clock));
    }

    /** Parses the value of an option in any of the formats. Throws a {@link CommandFailure} if it is invalid. */
    public static Instant ofOption(String option, String text, InstantSource clock) {
        return any(text, clock)
                .orElseThrow(() -> CommandFailure.usage(option + " " + text + " is not a valid time", FORMATS));
    }

    /** Parses a date and time, as in Kafka's option {@code --to-datetime}. */
    public static Optional<Instant> dateTime(String text) {
        return parsed(() -> OffsetDateTime.parse(text).toInstant())
                .or(() -> parsed(() -> LocalDateTime.parse(text).toInstant(ZoneOffset.UTC)))
                .or(() -> parsed(() -> LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC)));
    }

    /**
     * Parses an ISO 8601 duration and subtracts it from the current time, as in Kafka's option {@code --by-duration}.
     */
    public static Optional<Instant> ago(String text, InstantSource clock) {
        return parsed(() -> clock.instant().minus(Duration.parse(text)));
    }

    private static Optional<Instant> parsed(Supplier<Instant> form) {
        try {
            return Optional.of(form.get());
        } catch (DateTimeParseException | ArithmeticException e) {
            return Optional.empty();
        }
    }
}
