package io.splashdam.connect.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The lines that a pipeline lacks, and those that SQL lacks. Repeated lines count, but their order does not. */
record Difference(List<String> missing, List<String> unexpected) {
    private static final int MAX_SHOWN = 8;

    static Difference between(List<String> expected, List<String> actual) {
        return new Difference(without(expected, actual), without(actual, expected));
    }

    private static List<String> without(List<String> lines, List<String> others) {
        Map<String, Integer> counts = new HashMap<>();
        others.forEach(line -> counts.merge(line, 1, Integer::sum));
        List<String> rest = new ArrayList<>();
        for (String line : lines) {
            if (counts.merge(line, -1, Integer::sum) < 0) {
                rest.add(line);
            }
        }
        return rest;
    }

    void requireNone() {
        if (!missing.isEmpty() || !unexpected.isEmpty()) {
            throw new AssertionError("Expected the results of SQL, but " + this);
        }
    }

    @Override
    public String toString() {
        return "%d are missing: %s, and %d are unexpected: %s"
                .formatted(missing.size(), first(missing), unexpected.size(), first(unexpected));
    }

    private static List<String> first(List<String> lines) {
        return lines.stream().sorted().limit(MAX_SHOWN).toList();
    }
}
