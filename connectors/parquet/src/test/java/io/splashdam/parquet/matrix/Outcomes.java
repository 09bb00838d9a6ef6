package io.splashdam.parquet.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Describes what has become of the samples that did not come back equal. */
record Outcomes(List<Sample> samples) {
    /** Returns the lines that a target or a store is expected to have. */
    static List<String> exceptions(String path) throws IOException {
        String prefix = path + " ";
        try (InputStream file = Outcomes.class.getResourceAsStream("exceptions.txt")) {
            return new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .toList();
        }
    }

    /** Returns a line for each sample that was refused, changed, lost or repeated. */
    List<String> of(Collection<EveryType> rows, List<SinkRecord> deadLetters, boolean hasScales) {
        List<Integer> refusedIds = deadLetters.stream()
                .map(letter -> CollectingSink.value(letter, EveryType.class).id())
                .toList();
        List<String> lines = new ArrayList<>();
        for (Sample sample : samples) {
            int id = sample.row().id();
            List<EveryType> copies = rows.stream().filter(row -> row.id() == id).toList();
            if (copies.isEmpty() && refusedIds.contains(id)) {
                lines.add(refusal(sample, deadLetters.get(refusedIds.indexOf(id))));
            } else if (copies.size() == 1 && !refusedIds.contains(id)) {
                lines.addAll(changes(sample, copies.get(0), hasScales));
            } else {
                lines.add("returns " + sample.name() + " " + copies.size() + " times");
            }
        }
        return lines;
    }

    private static String refusal(Sample sample, SinkRecord deadLetter) {
        String reason = deadLetter.headers().stream()
                .filter(header -> header.key().endsWith("exception.message"))
                .map(header -> new String(header.value(), UTF_8))
                .findFirst()
                .orElseThrow();
        String naming = "(?s).*(field|column|text of) " + sample.field().toLowerCase(Locale.ROOT) + "\\b.*";
        boolean isNamed = !sample.field().isEmpty()
                && reason.replace("_", "").toLowerCase(Locale.ROOT).matches(naming);
        return "refuses " + sample.name() + (isNamed ? "" : " without its name: " + reason);
    }

    private static List<String> changes(Sample sample, EveryType copy, boolean hasScales) {
        Map<String, String> after = Contents.fields(copy, hasScales);
        List<String> lines = new ArrayList<>();
        Contents.fields(sample.row(), hasScales).forEach((field, before) -> {
            if (!before.equals(after.get(field))) {
                lines.add("changes " + field + "=" + before + " to " + after.get(field));
            }
        });
        return lines;
    }
}
