package io.splashdam.console.search;

import io.splashdam.broker.cluster.TopicImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Converts the state of a search to text and back. The text comes from the client, so it is checked. */
final class Cursor {
    private static final int RADIX = Character.MAX_RADIX;
    private static final int FIELDS = 5;

    private Cursor() {}

    static String print(TopicImage topic, Collection<Range> ranges) {
        StringBuilder text = new StringBuilder(topic.id().toString());
        for (Range range : ranges) {
            for (long field : new long[] {range.partition, range.from, range.to, range.timestampMs, range.span}) {
                text.append('.').append(Long.toString(field, RADIX));
            }
        }
        return text.toString();
    }

    static Map<Integer, Range> parse(TopicImage topic, String text) {
        String[] parts = text.split("\\.", FIELDS * topic.partitions() + 1);
        if (!parts[0].equals(topic.id().toString()) || parts.length % FIELDS != 1) {
            throw invalid();
        }
        Map<Integer, Range> ranges = new HashMap<>();
        for (int at = 1; at < parts.length; at += FIELDS) {
            long from = number(parts[at + 1], 0, Long.MAX_VALUE);
            var range = new Range(
                    (int) number(parts[at], 0, topic.partitions() - 1),
                    from,
                    number(parts[at + 2], from, Long.MAX_VALUE));
            range.timestampMs = number(parts[at + 3], Long.MIN_VALUE, Long.MAX_VALUE);
            range.span = (int) number(parts[at + 4], 1, Range.MAX_SPAN);
            ranges.put(range.partition, range);
        }
        return ranges;
    }

    private static long number(String text, long min, long max) {
        try {
            long number = Long.parseLong(text, RADIX);
            if (number < min || number > max) {
                throw invalid();
            }
            return number;
        } catch (NumberFormatException e) {
            throw invalid();
        }
    }

    private static IllegalArgumentException invalid() {
        return new IllegalArgumentException(
                "The cursor is invalid or the topic has been created again, so start a new search.");
    }
}
