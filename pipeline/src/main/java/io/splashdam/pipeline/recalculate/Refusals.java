package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.state.remedy.Remedy;
import java.util.List;
import java.util.stream.Collectors;

/** Words the messages about results that differ from those of a fresh run. Each offers the same two answers. */
public final class Refusals {
    private Refusals() {}

    /** Returns a sentence without a final period. */
    static String answers() {
        return answers(Remedy.RECALCULATE);
    }

    static String answers(Remedy recalculation) {
        return "To get the results of a fresh run, use " + recalculation + ". To keep the present ones, use "
                + Remedy.ACCEPT;
    }

    /** Refuses a start that cannot continue with the present results. */
    static PipelineException blocked(Review review, Remedy recalculation) {
        List<Difference> blocking = review.differences(cause -> cause.kind() == Difference.Kind.BLOCKED);
        String remedy = review.isRecalculating() ? "Finish it with " + recalculation : answers(recalculation);
        return new PipelineException(
                PipelineException.Reason.CONFLICT, "the pipeline cannot continue:\n" + reasons(blocking) + remedy);
    }

    /** Refuses a recalculation that has obstacles. */
    static PipelineException impossible(Recalculation refused) {
        return new PipelineException(PipelineException.Reason.CONFLICT, describeImpossible(refused));
    }

    static String describeImpossible(Recalculation refused) {
        return (refused.differences().isEmpty()
                        ? ""
                        : "the results differ from those of a fresh run:\n" + reasons(refused.differences()))
                + describe(refused.obstacles())
                + answers(refused.obstacles());
    }

    private static String describe(List<Obstacle> obstacles) {
        return "Nothing has been recalculated, because of:\n"
                + obstacles.stream().map(each -> "  " + each + "\n").collect(Collectors.joining());
    }

    /** Returns the answers for a recalculation that may have obstacles, without a final period. */
    public static String answers(List<Obstacle> obstacles) {
        if (obstacles.isEmpty()) {
            return answers();
        }
        List<String> names = obstacles.stream().map(Obstacle::name).distinct().toList();
        boolean canBeAllowed = obstacles.stream().allMatch(Obstacle::canBeAllowed);
        return (canBeAllowed ? "To recalculate anyway, use " + Remedy.recalculateAllowing(names) + ". " : "")
                + "To keep the present results, use " + Remedy.ACCEPT;
    }

    /** @param obstacles those that have prevented a recalculation at the end of the run */
    static PipelineException incomplete(List<String> losses, List<Obstacle> obstacles) {
        return new PipelineException(
                PipelineException.Reason.INCOMPLETE,
                "the results are incomplete. " + String.join(".\n", losses) + ".\n"
                        + (obstacles.isEmpty() ? "" : describe(obstacles))
                        + "Each run to the end fails until you decide. " + answers(obstacles));
    }

    private static String reasons(List<Difference> differences) {
        return differences.stream()
                .map(each -> "  " + each.part() + ": " + each.reason() + "\n")
                .collect(Collectors.joining());
    }
}
