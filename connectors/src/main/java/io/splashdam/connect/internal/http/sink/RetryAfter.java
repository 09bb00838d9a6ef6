package io.splashdam.connect.internal.http.sink;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/** Parses the HTTP header {@code Retry-After} (RFC 9110, 10.2.3), which contains seconds or a date. Pure. */
final class RetryAfter {
    private static final String SECONDS = "\\d{1,9}";

    private RetryAfter() {}

    /** Returns the delay in milliseconds after {@code now}; 0 if the time has passed or the text is invalid. */
    static long ms(String text, Instant now) {
        String trimmed = text.strip();
        if (trimmed.matches(SECONDS)) {
            return Duration.ofSeconds(Long.parseLong(trimmed)).toMillis();
        }
        try {
            Instant until = ZonedDateTime.parse(trimmed, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant();
            return Math.max(0, Duration.between(now, until).toMillis());
        } catch (DateTimeException | ArithmeticException e) {
            return 0;
        }
    }
}
