package io.splashdam.pipeline;

import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.Preview.Change;
import io.splashdam.pipeline.Preview.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a {@link Preview} for people. */
final class PreviewText {
    private static final int MAX_FIELDS = 5;
    private static final int MAX_VALUE_CHARS = 120;

    private PreviewText() {}

    static String of(Preview preview) {
        List<String> lines = new ArrayList<>();
        for (Topic topic : preview.topics()) {
            if (!topic.fields().isEmpty()) {
                lines.add(topic.name() + ", changed fields: "
                        + some(topic.fields(), field -> field.name() + " (" + field.changed() + ")"));
            }
            topic.examples().forEach(change -> lines.add(example(change)));
        }
        preview.notes().forEach(note -> lines.add("note: " + note));
        return table(preview.topics())
                + lines.stream().map(line -> Printable.line(line) + "\n").collect(Collectors.joining());
    }

    private static String table(List<Topic> topics) {
        Map<String, Function<Topic, Object>> columns = new LinkedHashMap<>();
        columns.put("TOPIC", Topic::name);
        columns.put("COMPARED", topic -> topic.isByKey() ? "by key" : "events");
        columns.put("LIVE", topic -> topic.counts().live());
        columns.put("CANDIDATE", topic -> topic.counts().candidate());
        columns.put("SAME", topic -> topic.counts().same());
        columns.put("CHANGED", topic -> topic.isByKey() ? topic.counts().changed() : "-");
        columns.put("NEW", topic -> topic.counts().added());
        columns.put("GONE", topic -> topic.counts().gone());
        if (topics.stream().anyMatch(topic -> topic.counts().unsettled() > 0)) {
            columns.put("UNSETTLED", topic -> topic.counts().unsettled());
        }
        if (topics.stream().anyMatch(topic -> topic.counts().expired() > 0)) {
            columns.put("EXPIRED", topic -> topic.counts().expired());
        }
        List<List<String>> rows = new ArrayList<>(List.of(List.copyOf(columns.keySet())));
        topics.forEach(topic -> rows.add(columns.values().stream()
                .map(cell -> cell.apply(topic).toString())
                .toList()));
        return Columns.aligned(rows, column -> column >= 2);
    }

    private static String example(Change change) {
        String values = switch (change.kind()) {
            case NEW -> shortened(change.candidate());
            case GONE -> shortened(change.live());
            case CHANGED ->
                change.fields().isEmpty()
                        ? arrow(change.live(), change.candidate())
                        : some(change.fields(), field -> field.name() + " " + arrow(field.live(), field.candidate()));
        };
        return change.topic() + ", " + change.kind().name().toLowerCase(Locale.ROOT) + ": "
                + (change.key() == null ? "" : shortened(change.key()) + "  ") + values;
    }

    private static <T> String some(List<T> fields, Function<T, String> text) {
        return fields.stream().limit(MAX_FIELDS).map(text).collect(Collectors.joining(", "))
                + (fields.size() > MAX_FIELDS ? " and " + (fields.size() - MAX_FIELDS) + " more" : "");
    }

    private static String arrow(@Nullable String live, @Nullable String candidate) {
        return shortened(live) + " -> " + shortened(candidate);
    }

    private static String shortened(@Nullable String text) {
        if (text == null) {
            return "(none)";
        }
        return text.length() <= MAX_VALUE_CHARS ? text : text.substring(0, MAX_VALUE_CHARS) + "…";
    }
}
