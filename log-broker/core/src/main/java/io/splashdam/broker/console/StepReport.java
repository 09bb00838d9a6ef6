package io.splashdam.broker.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the totals of one call of the DSL. {@code in + added} equals {@code out} plus the sum of {@code reasons}
 * (docs/internals/design/monitoring.md).
 *
 * @param node the name of the node that does the work of the step
 * @param name the method, followed by the topic or the name that the application has given, such as {@code count visits}
 * @param line the file and line of the call, or empty
 * @param reasons the records that have no output, by the id of their {@link StepReason}
 * @param notes the parts of {@code out} that are {@linkplain StepReason#isForwarded forwarded in another form}
 */
public record StepReport(
        String node,
        String name,
        String line,
        long in,
        long out,
        long added,
        Map<String, Long> reasons,
        Map<String, Long> notes,
        JoinReport join) {
    /** Returns the sums of two instances. */
    public StepReport plus(StepReport other) {
        return new StepReport(
                node,
                name,
                line,
                in + other.in,
                out + other.out,
                added + other.added,
                sum(reasons, other.reasons),
                sum(notes, other.notes),
                join.plus(other.join));
    }

    private static Map<String, Long> sum(Map<String, Long> some, Map<String, Long> others) {
        Map<String, Long> sum = new LinkedHashMap<>(some);
        others.forEach((reason, count) -> sum.merge(reason, count, Long::sum));
        return sum;
    }

    /**
     * Returns a text such as "has matched nothing: ...", or an empty text if the step is no such join. An empty right side is normal
     * for a left join and before the first partner arrives, so it causes a warning only if the join has discarded records.
     *
     * @param showsKeys true to add a key from each side
     */
    public String warning(boolean showsKeys) {
        boolean isSuspicious = !join.rightKey().isEmpty() || reasons.containsKey(StepReason.NO_PARTNER.id());
        if (join.matched() > 0 || join.unmatched() == 0 || !isSuspicious) {
            return "";
        }
        return (showsKeys ? join : join.withoutKeys()).describeMisses();
    }

    /** Returns the {@link #warning} of a running application, for which it is normal that records wait for their partners. */
    public String warningWhileRunning(boolean showsKeys) {
        return join.areAllWaiting() ? "" : warning(showsKeys);
    }

    /** Returns a text such as {@code join (Trips.java:21)}. */
    public String label() {
        return label(name, line);
    }

    /** Returns the {@link #label()} of a step with this name and line. */
    public static String label(String name, String line) {
        return line.isEmpty() ? name : name + " (" + line + ")";
    }

    /** Returns a text such as "25 without a partner, 3 late". It is empty if each record has had exactly one output. */
    public static String explain(long added, Map<String, Long> reasons, Map<String, Long> notes) {
        List<String> parts = new ArrayList<>();
        reasons.forEach((reason, count) -> parts.add(count + " " + StepReason.textOf(reason)));
        if (added > 0) {
            parts.add(added + " added by this step");
        }
        notes.forEach((note, count) -> parts.add(count + " " + StepReason.textOf(note)));
        return String.join(", ", parts);
    }
}
