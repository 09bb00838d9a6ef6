package io.splashdam.connect.internal.migration;

import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.internal.task.AdoptedRecords.Line;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the lines of some files that a topic has, in one pass over the topic. It needs a bit of heap for each line. Immutable. */
final class AdoptedLines {
    private static final int SPANS_PER_PAGE = 200;

    private final Map<String, BitSet> linesByName = new HashMap<>();

    /** The number of files by the id of their line 0. The lines of files with the same id cannot be told apart. */
    private final Map<Long, Integer> fileCounts = new HashMap<>();

    private final boolean hasWholeHistory;

    /** @param names those of the files without their directories */
    AdoptedLines(List<String> names, SourceHistory history, boolean hasWholeHistory) {
        this.hasWholeHistory = hasWholeHistory;
        for (String name : names) {
            linesByName.put(name, new BitSet());
            fileCounts.merge(new Line(name, 0).id(), 1, Integer::sum);
        }
        if (hasWholeHistory && !names.isEmpty()) {
            history.read(0, record -> {
                Line line = Line.of(record);
                if (line != null && linesByName.get(line.file()) instanceof BitSet lines) {
                    lines.set(line.number());
                }
                return true;
            });
        }
    }

    /** Returns the offsets that list the records of a file, which has a position of format 2. */
    Map<String, String> offsetsOfReading(long reading, String name, String position) {
        BitSet lines = linesOf(name, position);
        List<String> spans = new ArrayList<>();
        for (int first = lines.nextSetBit(0); first >= 0; first = lines.nextSetBit(lines.nextClearBit(first))) {
            spans.add(text(new Line(name, first).id()) + "+" + text(lines.nextClearBit(first) - first) + "@0");
        }
        Map<String, String> offsets = new HashMap<>();
        offsets.put("event-reading:" + reading, "since 0 uncompared 0 earlier none");
        for (int from = 0; from < spans.size(); from += SPANS_PER_PAGE) {
            List<String> page = spans.subList(from, Math.min(spans.size(), from + SPANS_PER_PAGE));
            offsets.put("event-spans:" + reading + ":" + from / SPANS_PER_PAGE, String.join(" ", page));
        }
        return offsets;
    }

    /**
     * If the topic does not show which lines are the file's records, each line that was read counts, and so does line 0. A feed then
     * misses records when it compares the overwritten file, and asks instead of delivering them again.
     */
    private BitSet linesOf(String name, String position) {
        if (position.contains(" records false ")) {
            return new BitSet();
        }
        BitSet found = linesByName.getOrDefault(name, new BitSet());
        if (hasWholeHistory && !found.isEmpty() && fileCounts.getOrDefault(new Line(name, 0).id(), 0) == 1) {
            return found;
        }
        List<String> words = List.of(position.split(" "));
        BitSet all = new BitSet();
        all.set(0, Integer.parseInt(words.get(words.indexOf("line") + 1)));
        return all;
    }

    private static String text(long number) {
        return Long.toString(number, Character.MAX_RADIX);
    }
}
