package io.splashdam.pipeline;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Aligns the cells of a table for people. */
final class Columns {
    private Columns() {}

    /** @param isRightAligned tests the number of a column */
    static String aligned(List<List<String>> rows, IntPredicate isRightAligned) {
        String format = IntStream.range(0, rows.getFirst().size())
                .mapToObj(column -> "%" + (isRightAligned.test(column) ? "" : "-") + width(rows, column) + "s")
                .collect(Collectors.joining("  "));
        return rows.stream()
                .map(row -> format.formatted(row.toArray()).stripTrailing() + "\n")
                .collect(Collectors.joining());
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow();
    }
}
