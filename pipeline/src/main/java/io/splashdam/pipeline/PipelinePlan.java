package io.splashdam.pipeline;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes what a start of a pipeline would do, as {@code splashdam plan} does. Immutable.
 *
 * @param applications the stages and tasks of each application
 * @param states what happens to each store, and to each repartition topic that exists
 * @param recalculation what has changed, and what a recalculation would do
 * @param isRecalculatedAtStart true if the next bounded run recalculates by itself
 * @param storage the input that the pipeline keeps
 * @param skips the records that users have allowed to be skipped
 * @param refusal what a start would throw, or null if it would succeed
 */
public record PipelinePlan(
        List<Tasks> applications,
        List<State> states,
        Recalculation recalculation,
        boolean isRecalculatedAtStart,
        Storage storage,
        List<Skip> skips,
        @Nullable RuntimeException refusal) {
    /**
     * Describes how the application with the id {@code application} runs.
     *
     * @param threads {@code num.stream.threads}
     * @param workingThreads how many of these threads get work, if the instance runs alone
     * @param findings the planner's warnings, and the rescale with which a start with more threads begins
     * @param text all this in several lines
     */
    public record Tasks(
            String application,
            int maxInstances,
            int threads,
            int workingThreads,
            List<Stage> stages,
            List<String> findings,
            String text) {}

    /**
     * Describes a sub-topology.
     *
     * @param inserted the reason for each topic that the planner has inserted
     * @param costs names the operators that need each update of a table, or convert each value
     */
    public record Stage(
            int id,
            int tasks,
            List<String> reads,
            Map<String, String> inserted,
            List<String> calls,
            List<String> writes,
            List<String> costs) {}

    /**
     * Describes what happens to the store or topic {@code name}, which messages call {@code state}.
     *
     * @param outcome {@code kept}, {@code new}, {@code filled}, {@code changed} or {@code given up}
     * @param conflict true if there is a problem that {@code state.changes.allow} does not confirm
     * @param problem why results can become wrong; or empty
     */
    public record State(
            String application, String name, String state, String outcome, boolean conflict, String problem) {}

    /**
     * Describes a record that becomes a dead letter whenever it fails.
     *
     * @param part the application or connector, such as {@code sink.totals}
     * @param error the error with which the skip was allowed. It names the place that the record had then
     */
    public record Skip(String part, String error) {}

    /**
     * Describes the input that the log keeps.
     *
     * @param inputs the existing topics that only sources and producers write
     * @param replayed what the steps of the plan's recalculation read from the present topics; without steps, all input
     * @param findings warnings about the free space
     */
    public record Storage(List<Input> inputs, Size replayed, List<String> findings) {
        /** Describes a log without input. */
        public static final Storage NONE = new Storage(List.of(), Size.ZERO, List.of());
    }

    /**
     * Describes an input topic.
     *
     * @param bytesPerDay its average growth; -1 if the pipeline has not created it, or has measured it for less than a day
     * @param keptMs for how long it keeps all records after the next start; -1 without a limit
     */
    public record Input(String topic, Size size, long bytesPerDay, long keptMs) {}

    /**
     * Holds the size of topics.
     *
     * @param records the number of offsets, which includes transaction markers and the gaps of compaction
     * @param bytes the size of one replica on the disk; -1 without the permission to describe the cluster
     */
    public record Size(long records, long bytes) {
        /** The size of no topic. */
        public static final Size ZERO = new Size(0, 0);

        /** Returns the sum. */
        public Size plus(Size other) {
            return new Size(records + other.records, bytes < 0 || other.bytes < 0 ? -1 : bytes + other.bytes);
        }
    }

    /** Says in one sentence what the next start would do. Each difference follows in a line of its own. */
    public String answer() {
        StringBuilder text = new StringBuilder(outcome());
        for (Difference each : recalculation.differences()) {
            // A part that the run recalculates is neither blocked nor stale.
            text.append("\n  " + (isRecalculatedAtStart ? each.part() + ": " + each.reason() : each));
        }
        return text.toString();
    }

    private String outcome() {
        if (refusal != null) {
            String reason =
                    String.valueOf(refusal.getMessage()).lines().findFirst().orElse("");
            return "A start would be refused: " + reason.replaceFirst(":$", ".");
        }
        if (isRecalculatedAtStart) {
            return "The next run recalculates " + String.join(", ", recalculation.parts()) + ", for these reasons:";
        }
        return recalculation.differences().isEmpty()
                ? "Nothing has changed that affects existing results. The next run processes the new input."
                : "The next run continues with the present results, despite these differences:";
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(outcome() + "\n");
        applications.forEach(each -> text.append(each.text() + "\n"));
        states.forEach(each -> text.append(each.application() + ": " + each.state() + ": " + each.outcome() + "\n"));
        return text.toString() + recalculation + (refusal == null ? "" : refusal.getMessage() + "\n");
    }
}
