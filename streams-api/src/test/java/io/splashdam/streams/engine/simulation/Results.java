package io.splashdam.streams.engine.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds what must be equal in all runs of a pipeline.
 *
 * @param lines by topic and sorted: {@code key=value} for each row of a table, {@code key=value@timestamp} for each
 *     record of a stream
 */
record Results(Map<String, List<String>> lines) {
    private static final int MAX_SHOWN = 6;

    static Results of(Pipeline pipeline, Function<String, List<Message>> records) {
        Map<String, List<String>> lines = new TreeMap<>();
        pipeline.outputs().forEach((topic, kind) -> {
            List<Message> all = records.apply(topic);
            Stream<String> found = switch (kind) {
                case STREAM -> records(all);
                case SEQUENCE ->
                    all.stream().collect(Collectors.groupingBy(Message::keyText)).values().stream()
                            .map(ofKey -> records(ofKey).toList().toString());
                case UPDATES -> updates(all);
                case TABLE -> rows(all);
                case FINAL -> all.stream().map(each -> each.keyText() + "=" + each.valueText());
            };
            lines.put(topic, found.sorted().toList());
        });
        return new Results(lines);
    }

    private static Stream<String> updates(List<Message> all) {
        Map<String, List<Message>> rows = new HashMap<>();
        for (Message update : all) {
            String key = update.keyText();
            List<Message> ofRow = rows.computeIfAbsent(key.substring(0, key.length() - 1), any -> new ArrayList<>());
            if (!ofRow.isEmpty() && ofRow.getLast().keyText().equals(key)) {
                ofRow.removeLast();
            }
            ofRow.add(update);
        }
        return rows.values().stream().map(ofRow -> records(ofRow).toList().toString());
    }

    private static Stream<String> rows(List<Message> updates) {
        Map<String, String> rows = new HashMap<>();
        updates.forEach(update -> rows.compute(update.keyText(), (key, old) -> update.valueText()));
        return rows.entrySet().stream().map(Object::toString);
    }

    static Stream<String> records(List<Message> all) {
        return all.stream().map(each -> each.keyText() + "=" + each.valueText() + "@" + each.timestampMs());
    }

    int count() {
        return lines.values().stream().mapToInt(List::size).sum();
    }

    void expectEqualTo(Results expected) {
        List<String> differences = new ArrayList<>();
        expected.lines.forEach((topic, right) -> {
            List<String> found = lines.get(topic);
            if (!found.equals(right)) {
                Trace.print("%s%n  expected %s%n  found    %s", topic, right, found);
                differences.add("%s, of %d lines, lacks %s and has %s instead"
                        .formatted(topic, right.size(), without(right, found), without(found, right)));
            }
        });
        if (!differences.isEmpty()) {
            throw new AssertionError("Expected the results of one thread, but " + String.join("; ", differences));
        }
    }

    private static String without(List<String> all, List<String> others) {
        List<String> left = new ArrayList<>(all);
        others.forEach(left::remove);
        return left.size() + " " + left.subList(0, Math.min(MAX_SHOWN, left.size()));
    }
}
