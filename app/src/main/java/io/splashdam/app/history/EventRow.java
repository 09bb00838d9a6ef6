package io.splashdam.app.history;

import io.splashdam.broker.history.StateChange;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An event of the history. {@code -o json} prints exactly these fields. It has either a broker, or a topic and a partition. */
record EventRow(
        String time,
        long metadataOffset,
        String event,
        @Nullable Long broker,
        @Nullable String topic,
        @Nullable Long partition,
        Map<String, Object> details,
        Set<Integer> loggedBy) {
    /** Unlike the default format, it always has the same width. */
    static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final Set<String> LISTS = Set.of("replicas", "isr", "elr");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Pattern PAIR = Pattern.compile("(\\S+)=(\\S*)");

    static EventRow of(Timeline.Event event) {
        StateChange change = event.first().change();
        String topic = topicOf(change);
        Long number = numberOf(change);
        Map<String, Object> details = new LinkedHashMap<>();
        PAIR.matcher(change.details())
                .results()
                .forEach(pair -> details.put(pair.group(1).replace('.', '_'), value(pair.group(1), pair.group(2))));
        return new EventRow(
                TIME.format(event.first().time()),
                event.first().metadataOffset(),
                change.kind().text(),
                topic == null ? number : null,
                topic,
                topic == null ? null : number,
                details,
                event.nodes());
    }

    /** Returns null for the change of a broker. */
    static @Nullable String topicOf(StateChange change) {
        int dash = change.subject().lastIndexOf('-');
        return dash < 0 ? null : change.subject().substring(0, dash);
    }

    /** Returns the number of the partition, or the id of the broker. */
    static long numberOf(StateChange change) {
        return Long.parseLong(change.subject().substring(change.subject().lastIndexOf('-') + 1));
    }

    private static Object value(String key, String text) {
        if (LISTS.contains(key)) {
            return NUMBER.matcher(text)
                    .results()
                    .map(id -> Long.valueOf(id.group()))
                    .toList();
        }
        return NUMBER.matcher(text).matches() ? Long.valueOf(text) : text;
    }
}
