package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.StepReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Describes the time that a step has taken at one rate.
 *
 * @param part {@code app.NAME}
 * @param step the call with its line of code, such as {@code mapValues (Shop.java:24)}
 * @param busyPercent 100 for one thread all the time, or for as many asynchronous calls as the step allows
 * @param frame the application's code that was found most often in a slow step, or an empty text
 * @param inputPartitions the inputs that determine the number of the step's tasks, with their partitions
 */
public record BusyStep(
        String part,
        String step,
        double busyPercent,
        double msPerRecord,
        String frame,
        Map<String, Integer> inputPartitions) {
    /** Returns the steps that have taken time between two reports of an application. */
    static List<BusyStep> between(String part, InstanceReport before, InstanceReport after) {
        Map<String, BusyStep> steps = new LinkedHashMap<>();
        for (InstanceReport.Node node : after.topology()) {
            if (before.operators().containsKey(node.name()) && after.operators().containsKey(node.name())) {
                BusyStep step = of(part, node, before, after);
                steps.merge(step.step(), step, BusyStep::plus);
            }
        }
        return steps.values().stream().filter(step -> step.busyPercent() > 0).toList();
    }

    private static BusyStep of(String part, InstanceReport.Node node, InstanceReport earlier, InstanceReport later) {
        InstanceReport.Operator before =
                Objects.requireNonNull(earlier.operators().get(node.name()));
        InstanceReport.Operator after = Objects.requireNonNull(later.operators().get(node.name()));
        long elapsedMs = Math.max(1, later.timeMs() - earlier.timeMs());
        double callsMs = (after.calls().attemptMs() - before.calls().attemptMs())
                / (double) Math.max(1, after.calls().limit());
        double busyMs = Math.max(callsMs, (double) (after.busyMs() - before.busyMs()));
        String frame = after.frames().entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
        return new BusyStep(
                part,
                label(node, later),
                100 * busyMs / elapsedMs,
                busyMs / Math.max(1, after.records() - before.records()),
                frame,
                TaskInputs.of(node.subTopology(), later));
    }

    /** The nodes of one call of the DSL have the same label, including those that repartition its input. */
    private static String label(InstanceReport.Node node, InstanceReport report) {
        Stream<StepReport> own =
                report.steps().stream().filter(step -> step.node().equals(node.name()));
        Stream<StepReport> ofCall = report.steps().stream()
                .filter(step -> !node.line().isEmpty() && step.line().equals(node.line()))
                .filter(step -> (step.name() + " ").startsWith(node.method() + " "));
        return Stream.concat(own, ofCall)
                .map(StepReport::label)
                .findFirst()
                .orElse(StepReport.label(node.method().isEmpty() ? node.name() : node.method(), node.line()));
    }

    private BusyStep plus(BusyStep other) {
        return new BusyStep(
                part,
                step,
                busyPercent + other.busyPercent,
                msPerRecord + other.msPerRecord,
                frame.isEmpty() ? other.frame : frame,
                other.busyPercent > busyPercent ? other.inputPartitions : inputPartitions);
    }
}
