package io.splashdam.samples.prices;

import io.splashdam.streams.KeyValue;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A mail file: headers, an empty line, and the body. Headers may continue on the next line. */
record Mail(Map<String, String> headers, String body) {
    private static final Pattern PRICE = Pattern.compile("(?m)^([^:\\n]+): (\\d+\\.\\d\\d [A-Z]{3})\\r?$");

    static Mail parse(String message) {
        String[] parts = message.split("\\r?\\n\\r?\\n", 2);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        parts[0].replaceAll("\\r?\\n[ \\t]+", " ")
                .lines()
                .map(line -> line.split(": *", 2))
                .filter(header -> header.length == 2)
                .forEach(header -> headers.putIfAbsent(header[0], header[1]));
        return new Mail(headers, parts.length == 2 ? parts[1] : "");
    }

    /** Returns the articles and prices in the body, from lines such as {@code oak board: 12.40 EUR}. */
    List<KeyValue<String, Price>> prices() {
        String from = headers.getOrDefault("From", "somebody");
        long sentMs = sentMs();
        return PRICE.matcher(body)
                .results()
                .map(line -> KeyValue.pair(line.group(1), new Price(line.group(2), from, sentMs)))
                .toList();
    }

    /**
     * Returns the time in the header {@code Date}, which may end with a comment such as {@code (CET)}. Returns 0
     * without a valid date, so that any other mail takes precedence.
     */
    private long sentMs() {
        String date = headers.getOrDefault("Date", "").replaceAll("\\(.*", "").strip();
        try {
            return ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant()
                    .toEpochMilli();
        } catch (DateTimeParseException e) {
            return 0;
        }
    }
}
