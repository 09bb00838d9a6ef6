package io.splashdam.pipeline;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes what a start of a pipeline would do, as {@code splashdam run --plan} does. Immutable.
 *
 * @param applications the stages and tasks of each application
 * @param states what happens to each store, and to each repartition topic that exists
 * @param recalculation why the results differ from those of a fresh run, and what a recalculation would do
 * @param isRecalculatedAtStart true if the next run to the end recalculates by itself
 * @param refusal what a start would throw, or null if it would succeed
 */
public record PipelinePlan(
        List<Tasks> applications,
        List<State> states,
        Recalculation recalculation,
        boolean isRecalculatedAtStart,
        @Nullable RuntimeException refusal) {
    /**
     * Describes how the application with the id {@code application} runs.
     *
     * @param threads {@code num.stream.threads}
     * @param workingThreads how many of these threads get work, if the instance runs alone
     * @param findings the planner's warnings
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
     * @param conflict true if there is a problem that {@code state.changes.accept} does not confirm
     * @param problem why results can become wrong; or empty
     */
    public record State(
            String application, String name, String state, String outcome, boolean conflict, String problem) {}

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        applications.forEach(each -> text.append(each.text() + "\n"));
        states.forEach(each -> text.append(each.application() + ": " + each.state() + ": " + each.outcome() + "\n"));
        return text.toString() + recalculation + (refusal == null ? "" : refusal.getMessage() + "\n");
    }
}
