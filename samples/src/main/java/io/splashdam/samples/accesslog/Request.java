package io.splashdam.samples.accesslog;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A line of the log in the "combined" format of Apache and nginx. */
record Request(String address, long timeMs, String path, int status) {
    private static final Pattern LINE =
            Pattern.compile("(\\S+) \\S+ \\S+ \\[([^]]+)] \"[A-Z]+ ([^ ?\"]+)[^\"]*\" (\\d{3}) .*");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.ENGLISH);

    /** Returns the time of the request, so that windows do not depend on when the line is read. */
    static long timeOf(ConsumerRecord<Object, Object> line, long latestMs) {
        return in(String.valueOf(line.value())).stream()
                .mapToLong(Request::timeMs)
                .findAny()
                .orElse(latestMs);
    }

    /** Parses a line. Returns an empty list if it is not a valid request, as every access log contains such lines. */
    static List<Request> in(String line) {
        Matcher found = LINE.matcher(line);
        try {
            return found.matches()
                    ? List.of(new Request(
                            found.group(1),
                            Instant.from(TIME.parse(found.group(2))).toEpochMilli(),
                            found.group(3),
                            Integer.parseInt(found.group(4))))
                    : List.of();
        } catch (DateTimeException e) {
            return List.of();
        }
    }
}
