package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.remedy.EditText;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Words the messages about results that need a decision. Each offers two answers: to recalculate, or to keep the results. */
public final class Refusals {

    private Refusals() {}

    /** Returns a sentence without a final period. */
    static String answers() {
        return answers(List.of(), List.of());
    }

    /**
     * Returns the answers for a recalculation that may have obstacles, without a final period.
     *
     * @param reread the sources that the user has to name
     */
    public static String answers(List<String> reread, List<Obstacle> obstacles) {
        return answers(reread, obstacles, false);
    }

    static String answers(List<String> reread, List<Obstacle> obstacles, boolean isService) {
        String accept = "To keep the present results, use " + PipelineRemedies.ACCEPT;
        if (!obstacles.stream().allMatch(Obstacle::canBeAllowed)) {
            return accept;
        }
        List<String> names = obstacles.stream().map(Obstacle::name).distinct().toList();
        Remedy command = PipelineRemedies.recalculate(reread, names, isService);
        return (names.isEmpty() ? "To calculate the results again, use " : "To recalculate anyway, use ") + command
                + ". " + accept;
    }

    /** Refuses a start that cannot continue with the present results. */
    static PipelineException blocked(Review review, boolean isService) {
        List<Difference> blocking = review.differences(cause -> cause.kind() == Difference.Kind.BLOCKED);
        String remedy = review.has(cause -> cause == Cause.UNFINISHED)
                ? "Finish it with " + PipelineRemedies.recalculate(isService)
                : answers(review.editedFeeds().stream().map(Part::id).toList(), List.of(), isService);
        List<String> edits = review.editedFeeds().stream()
                .flatMap(feed -> review.input(feed).stream())
                .flatMap(input -> input.edits().stream())
                .toList();
        return new PipelineException(
                PipelineException.Reason.CONFLICT,
                "the pipeline cannot continue:\n" + reasons(blocking) + remedy + EditText.hints(edits));
    }

    /**
     * Refuses a recalculation that has obstacles.
     *
     * @param reread the sources that the user has named
     */
    static PipelineException impossible(Recalculation refused, Set<String> reread) {
        return new PipelineException(PipelineException.Reason.CONFLICT, describeImpossible(refused, reread));
    }

    static String describeImpossible(Recalculation refused, Set<String> reread) {
        return (refused.differences().isEmpty()
                        ? ""
                        : "the results have to be calculated again:\n" + reasons(refused.differences()))
                + describe(refused.obstacles())
                + answers(reread.stream().sorted().toList(), refused.obstacles());
    }

    private static String describe(List<Obstacle> obstacles) {
        return "Nothing has been recalculated, because of:\n" + lines(obstacles);
    }

    static String lines(List<Obstacle> obstacles) {
        return obstacles.stream().map(each -> "  " + each + "\n").collect(Collectors.joining());
    }

    /** @param obstacles those that have prevented a recalculation at the end of the run */
    static PipelineException incomplete(List<String> losses, List<Obstacle> obstacles) {
        return new PipelineException(
                PipelineException.Reason.INCOMPLETE,
                "the results are incomplete. " + String.join(".\n", losses) + ".\n"
                        + (obstacles.isEmpty() ? "" : describe(obstacles))
                        + "Later runs fail too. "
                        + answers(List.of(), obstacles));
    }

    static PipelineException repeated(List<Difference> repeats) {
        return new PipelineException(
                PipelineException.Reason.INCOMPLETE,
                "the results count records twice:\n" + reasons(repeats)
                        + "Each bounded run fails until you do that, or keep the present results with "
                        + PipelineRemedies.ACCEPT);
    }

    private static String reasons(List<Difference> differences) {
        return differences.stream()
                .map(each -> "  " + each.part() + ": " + each.reason() + "\n")
                .collect(Collectors.joining());
    }
}
