package io.splashdam.pipeline;

import io.splashdam.broker.failure.Printable;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes what a recalculation has done, or would do. Immutable.
 *
 * @param differences why a recalculation gives other results
 * @param steps one for each part that starts again, with the part as its name; empty if there is nothing to recalculate
 * @param obstacles why the recalculation is refused; empty if it is possible
 */
public record Recalculation(List<Difference> differences, List<ResetReport.Step> steps, List<Obstacle> obstacles) {
    /** Describes a pipeline that has nothing to recalculate. */
    public static final Recalculation NONE = new Recalculation(List.of(), List.of(), List.of());

    /**
     * Describes something that a recalculation would lose, repeat or change for someone else.
     *
     * @param name a part or a topic, such as {@code sink.alerts} or {@code topic.orders}
     * @param reason a sentence without a final period
     * @param canBeAllowed true if {@link RecalculateOptions#allow} with this name removes the obstacle
     */
    public record Obstacle(String name, String reason, boolean canBeAllowed) {
        @Override
        public String toString() {
            return name + ": " + reason;
        }
    }

    /** Returns the parts that start again, in the order of the pipeline. */
    public List<String> parts() {
        return steps.stream().map(ResetReport.Step::name).toList();
    }

    /** Returns what this recalculation and a later one have done together. */
    public Recalculation followedBy(Recalculation later) {
        List<ResetReport.Step> further = later.steps.stream()
                .filter(step -> !parts().contains(step.name()))
                .toList();
        return new Recalculation(
                Stream.concat(differences.stream(), later.differences.stream())
                        .distinct()
                        .toList(),
                Stream.concat(steps.stream(), further.stream()).toList(),
                later.obstacles);
    }

    /** Returns a line for each difference, step and obstacle. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        differences.forEach(each -> text.append(each + "\n"));
        steps.forEach(step -> text.append(step.action() + " " + step.name() + ": " + step.detail() + "\n"));
        obstacles.forEach(each -> text.append("obstacle " + each + "\n"));
        return Printable.lines(text.toString());
    }
}
