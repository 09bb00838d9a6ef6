package io.splashdam.console.streams;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Input;
import io.splashdam.broker.console.InstanceReport.Operator;
import io.splashdam.broker.console.WaitingResults;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.CallLoad;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Series.Metric;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes the selected step.
 *
 * @param diagnosis null unless the step is the bottleneck
 * @param frames the share of the samples in each frame of the application's code, the highest first
 * @param conversions why its store or repartitioning holds bytes instead of objects
 * @param updates why it makes a table forward each update
 * @param serdeShare the share of its time since the start that was spent in serdes, or NaN if there are too few samples
 * @param inputs the partitions from which its records come
 * @param streamTimeMs the lowest watermark or stream time of its tasks, or -1
 * @param waiting null unless results wait for event time
 */
record StepDetails(
        String id,
        String name,
        String method,
        String topic,
        String line,
        double rate,
        double msPerRecord,
        long errors,
        CallLoad calls,
        Map<String, Long> dropped,
        List<String> stores,
        long streamTimeMs,
        @Nullable Waiting waiting,
        @Nullable Diagnosis diagnosis,
        List<Frame> frames,
        double serdeShare,
        List<String> conversions,
        List<String> updates,
        List<Input> inputs,
        History.Points rateHistory,
        History.Points msHistory) {
    private static final int MAX_FRAMES = 4;

    /** This time has about 25 samples. */
    private static final long MIN_BUSY_MS = 1_000;

    record Frame(String frame, double share) {}

    record Waiting(long count, boolean hasMore, long timeMs, String text) {}

    static StepDetails of(History history, long nowMs, ApplicationState application, Step step) {
        ApplicationState.Load load = application.load(step);
        Map<String, Long> dropped = new TreeMap<>();
        load.operators()
                .forEach(operator ->
                        operator.dropped().forEach((cause, count) -> dropped.merge(cause, count, Long::sum)));
        long streamTimeMs = application
                .reports()
                .flatMap(report -> report.tasks().stream())
                .filter(task -> task.subTopology() == step.subTopology() && task.streamTimeMs() >= 0)
                .mapToLong(InstanceReport.Task::streamTimeMs)
                .min()
                .orElse(InstanceReport.UNKNOWN);
        return new StepDetails(
                step.id(),
                step.name(),
                step.method(),
                step.topic(),
                step.line(),
                load.rate(),
                load.msPerRecord(),
                load.operators().stream()
                        .mapToLong(operator -> Math.max(0, operator.errors()))
                        .sum(),
                load.calls(),
                dropped,
                step.stores(),
                streamTimeMs,
                waiting(load),
                application
                        .bottleneck()
                        .filter(step::equals)
                        .map(slow -> Diagnosis.of(history, nowMs, application, slow))
                        .orElse(null),
                frames(load),
                serdeShare(load),
                texts(step, InstanceReport.Node::conversion),
                texts(step, InstanceReport.Node::updates),
                inputs(application, step),
                history.of(Metric.STEP_RATE.of(application.id(), step.id())),
                history.of(Metric.STEP_MS.of(application.id(), step.id())));
    }

    private static @Nullable Waiting waiting(ApplicationState.Load load) {
        WaitingResults sum = load.operators().stream()
                .map(Operator::waitingResults)
                .reduce(WaitingResults.NONE, WaitingResults::plus);
        return sum.count() == 0
                ? null
                : new Waiting(sum.count(), sum.hasMore(), sum.timeMs(), sum.describe("this operator"));
    }

    private static List<String> texts(Step step, Function<InstanceReport.Node, String> ofNode) {
        return step.nodes().stream()
                .map(ofNode)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }

    private static List<Frame> frames(ApplicationState.Load load) {
        Map<String, Integer> samples = new TreeMap<>();
        load.operators()
                .forEach(operator ->
                        operator.frames().forEach((frame, count) -> samples.merge(frame, count, Integer::sum)));
        double total = samples.values().stream().mapToInt(Integer::intValue).sum();
        return samples.entrySet().stream()
                .map(each -> new Frame(each.getKey(), each.getValue() / total))
                .sorted(Comparator.comparingDouble(frame -> -frame.share()))
                .limit(MAX_FRAMES)
                .toList();
    }

    private static double serdeShare(ApplicationState.Load load) {
        long busyMs = load.operators().stream().mapToLong(Operator::busyMs).sum();
        long serdeMs = load.operators().stream().mapToLong(Operator::serdeMs).sum();
        return busyMs < MIN_BUSY_MS ? Double.NaN : (double) serdeMs / busyMs;
    }

    /** Goes upstream to the nearest topics with a lag of their own. A repartitioning in memory has none. */
    private static List<Input> inputs(ApplicationState application, Step step) {
        Map<String, String> stepOfTopic = new HashMap<>();
        application.steps().all().forEach(each -> each.topics().forEach(topic -> stepOfTopic.put(topic, each.id())));
        Map<String, List<Input>> byStep = application.inputs().stream()
                .collect(Collectors.groupingBy(input -> stepOfTopic.getOrDefault(input.topic(), "")));
        List<Input> found = new ArrayList<>();
        Set<String> seen = new HashSet<>(Set.of(step.id()));
        for (Deque<String> open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
            String id = open.pop();
            boolean hasLag = found.addAll(byStep.getOrDefault(id, List.of()));
            if (!(hasLag && id.startsWith(Step.idOfTopic(""))) && !step.isOutput()) {
                application.steps().edges().stream()
                        .filter(edge -> edge.to().equals(id) && seen.add(edge.from()))
                        .forEach(edge -> open.add(edge.from()));
            }
        }
        found.sort(Comparator.comparing(Input::topic).thenComparingInt(Input::partition));
        return found;
    }
}
