package io.splashdam.broker.supervision;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which lines are logged, and counts the others. Lines are the same if they differ only in numbers, such as
 * offsets, ports and times. A line is forgotten after a period without a repetition. Pure, and not thread-safe.
 */
final class Repeats {
    /** Further lines share one count, because clients choose a part of their text. */
    static final int MAX_LINES = 20;

    private static final int MAX_STACKS = 100;
    private static final int MAX_CHARS = 300;

    /** Numbers within names, and those of partitions and nodes, do not match. */
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w-]|leader=|node=|partition )\\d+");

    private static final String FURTHER_LINES = "\n";

    private final Map<String, Count> counts = new LinkedHashMap<>();
    private final Set<String> stacks = new HashSet<>();

    enum Verdict {
        WITH_STACK,
        WITHOUT_STACK,
        COUNTED
    }

    /** Says how many lines were left out in a period, and what the last one was. */
    record Count(long lines, String last) {}

    /** @param origin identifies the place where the line's exception was thrown. A new one is always logged */
    Verdict onLine(String line, @Nullable String origin) {
        String shortened = line.substring(0, Math.min(line.length(), MAX_CHARS));
        String key = NUMBER.matcher(shortened).replaceAll("");
        boolean isNew = counts.size() < MAX_LINES && counts.putIfAbsent(key, new Count(0, shortened)) == null;
        if (origin != null && stacks.size() < MAX_STACKS && stacks.add(origin)) {
            return Verdict.WITH_STACK;
        }
        if (isNew) {
            return Verdict.WITHOUT_STACK;
        }
        counts.merge(
                counts.containsKey(key) ? key : FURTHER_LINES,
                new Count(1, shortened),
                (known, next) -> new Count(known.lines() + 1, shortened));
        return Verdict.COUNTED;
    }

    /** Returns the counts of the period that has ended. */
    List<Count> endPeriod() {
        counts.values().removeIf(count -> count.lines() == 0);
        List<Count> ended = new ArrayList<>(counts.values());
        counts.replaceAll((key, count) -> new Count(0, count.last()));
        if (counts.isEmpty()) {
            stacks.clear();
        }
        return ended;
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }
}
