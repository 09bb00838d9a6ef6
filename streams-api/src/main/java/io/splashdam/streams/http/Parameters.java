package io.splashdam.streams.http;

import io.splashdam.broker.console.Page;
import io.splashdam.streams.engine.query.StoredEntries;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The query parameters of a URL. Immutable. */
final class Parameters {
    private final Map<String, String> values = new HashMap<>();

    /**
     * Parses the parameters.
     *
     * @throws QueryFailure if a parameter is not {@code known}
     */
    Parameters(@Nullable String rawQuery, Set<String> known) {
        for (String each : rawQuery == null || rawQuery.isEmpty() ? new String[0] : rawQuery.split("&", -1)) {
            int equals = each.indexOf('=');
            String name = decoded(equals < 0 ? each : each.substring(0, equals));
            if (!known.contains(name)) {
                throw new QueryFailure(Page.BAD_REQUEST, "Unknown parameter " + name + ". Expected one of " + known);
            }
            values.put(name, equals < 0 ? "" : decoded(each.substring(equals + 1)));
        }
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    @Nullable
    String text(String name) {
        return values.get(name);
    }

    int number(String name, int byDefault, int max) {
        String text = values.get(name);
        if (text == null) {
            return byDefault;
        }
        try {
            int number = Integer.parseInt(text);
            if (number >= 1 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The exception below reports it.
        }
        throw new QueryFailure(Page.BAD_REQUEST, name + "=" + text + ": expected a number from 1 to " + max);
    }

    /** Returns a list of partitions such as {@code 0,2}, which is empty if the parameter is missing. */
    List<Integer> partitions(String name, int count) {
        String text = values.get(name);
        List<String> numbers = text == null ? List.of() : List.of(text.split(",", -1));
        if (!numbers.stream().allMatch(number -> number.matches("[0-9]{1,9}") && Integer.parseInt(number) < count)) {
            throw new QueryFailure(
                    Page.BAD_REQUEST,
                    name + "=" + text + ": expected numbers below " + count + ", separated by commas");
        }
        return numbers.stream().map(Integer::valueOf).toList();
    }

    byte @Nullable [] bytes(String name) {
        String text = values.get(name);
        try {
            return text == null ? null : StoredEntries.decode(text);
        } catch (IllegalArgumentException e) {
            throw new QueryFailure(Page.BAD_REQUEST, name + "=" + text + ": expected Base64");
        }
    }

    /** Returns a time in milliseconds since 1970. The parameter can also have the form {@code 2026-01-31T12:00:00Z}. */
    long timeMs(String name, long byDefault) {
        String text = values.get(name);
        if (text == null) {
            return byDefault;
        }
        try {
            return text.matches("[0-9]{1,18}")
                    ? Long.parseLong(text)
                    : Instant.parse(text).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new QueryFailure(
                    Page.BAD_REQUEST,
                    name + "=" + text + ": expected milliseconds since 1970, or a time like 2026-01-31T12:00:00Z");
        }
    }
}
