package io.splashdam.pipeline.perf;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.StepReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Describes the time that a step has taken at one rate.
 *
 * @param part {@code app.NAME}
 * @param step the call with its line of code, such as {@code mapValues (Shop.java:24)}
 * @param busyPercent 100 for one thread all the time, or for as many asynchronous calls as the step allows
 * @param frame the application's code that was found most often in a slow step, or an empty text
 */
public record BusyStep(String part, String step, double busyPercent, double msPerRecord, String frame) {
    /** Returns the steps that have taken time between two reports of an application. */
    static List<BusyStep> between(String part, InstanceReport before, InstanceReport after) {
        Map<String, BusyStep> steps = new LinkedHashMap<>();
        for (InstanceReport.Node node : after.topology()) {
            InstanceReport.Operator earlier = before.operators().get(node.name());
            InstanceReport.Operator later = after.operators().get(node.name());
            if (earlier != null && later != null) {
                BusyStep step =
                        of(part, label(node, after), earlier, later, Math.max(1, after.timeMs() - before.timeMs()));
                steps.merge(step.step(), step, BusyStep::plus);
            }
        }
        return steps.values().stream().filter(step -> step.busyPercent() > 0).toList();
    }

    private static BusyStep of(
            String part, String label, InstanceReport.Operator before, InstanceReport.Operator after, long elapsedMs) {
        double callsMs = (after.calls().attemptMs() - before.calls().attemptMs())
                / (double) Math.max(1, after.calls().limit());
        double busyMs = Math.max(callsMs, (double) (after.busyMs() - before.busyMs()));
        String frame = after.frames().entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
        return new BusyStep(
                part, label, 100 * busyMs / elapsedMs, busyMs / Math.max(1, after.records() - before.records()), frame);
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
                frame.isEmpty() ? other.frame : frame);
    }
}
