package io.splashdam.pipeline.internal.migration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts the rollbacks that format 2 has recorded in {@code ID-splashdam-reset}.
 *
 * <pre>
 *   returns/TOPIC_ID/PARTITION   FROM:UNDONE_END:END for each rollback, with blanks between
 * </pre>
 */
final class FormerReturns {
    private FormerReturns() {}

    static Map<String, String> records(Map<String, String> entries) {
        Map<String, String> converted = new HashMap<>();
        entries.forEach((key, value) -> {
            if (key.startsWith("returns/")) {
                List<Map<String, Long>> all =
                        Stream.of(value.split(" ")).map(FormerReturns::convert).toList();
                converted.put(key, Json.of(Map.of("all", all)));
            }
        });
        return converted;
    }

    private static Map<String, Long> convert(String text) {
        List<Long> offsets = Stream.of(text.split(":")).map(Long::valueOf).toList();
        return Map.of("from", offsets.get(0), "undoneEnd", offsets.get(1), "end", offsets.get(2));
    }
}
