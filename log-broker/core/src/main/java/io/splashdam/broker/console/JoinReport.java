package io.splashdam.broker.console;

import java.util.List;
import java.util.stream.Stream;

/**
 * Describes how often a join has found a partner. Its keys are data of the application: show them only to those who may read
 * its inputs.
 *
 * @param matched the records of either side that have found a partner
 * @param unmatched the records of the left side that have found none
 * @param areAllWaiting true if each of these records can still find one, because its window is open
 * @param leftKeys a few keys of the left side without a partner
 * @param rightKeys the same for the right side, if both sides look for partners
 * @param tableKey any key of the table on the right side, or empty
 */
public record JoinReport(
        long matched,
        long unmatched,
        boolean areAllWaiting,
        List<String> leftKeys,
        List<String> rightKeys,
        String tableKey) {
    /** Stands for a step that is not a join. */
    public static final JoinReport NONE = new JoinReport(0, 0, true, List.of(), List.of(), "");

    /** The number of examples for each side. */
    public static final int MAX_KEYS = 3;

    /** Returns the sums, and the first examples. */
    public JoinReport plus(JoinReport other) {
        return new JoinReport(
                matched + other.matched,
                unmatched + other.unmatched,
                areAllWaiting && other.areAllWaiting,
                first(leftKeys, other.leftKeys),
                first(rightKeys, other.rightKeys),
                tableKey.isEmpty() ? other.tableKey : tableKey);
    }

    private static List<String> first(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream())
                .distinct()
                .limit(MAX_KEYS)
                .toList();
    }

    public JoinReport withoutKeys() {
        return new JoinReport(matched, unmatched, areAllWaiting, List.of(), List.of(), "");
    }

    /** Returns a key of the right side, or an empty text if none is known. */
    String rightKey() {
        return rightKeys.isEmpty() ? tableKey : rightKeys.get(0);
    }

    /** Returns the text of {@link StepReport#warning}. */
    String describeMisses() {
        String right = rightKey();
        return "has matched nothing: " + unmatched + (unmatched == 1 ? " record has" : " records have")
                + " found no partner."
                + (leftKeys.isEmpty() ? "" : " The left side has the key " + leftKeys.get(0) + ".")
                + (right.isEmpty() ? "" : " The right side has the key " + right + ".");
    }
}
