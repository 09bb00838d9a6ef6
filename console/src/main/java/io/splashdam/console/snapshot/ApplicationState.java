package io.splashdam.console.snapshot;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Input;
import io.splashdam.broker.console.StepReport;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes a streams application with all its instances.
 *
 * @param loads by the ids of the steps
 * @param inputs from the instances, or else from the committed offsets
 * @param growth the change of the lag per second
 */
public record ApplicationState(
        String id,
        List<Instance> instances,
        Steps steps,
        Map<String, Load> loads,
        List<Input> inputs,
        Map<String, Long> lagMsByTopic,
        double growth) {
    /** The setting that names the dead letter topic. */
    public static final String DEAD_LETTER_TOPIC = "errors.dead.letter.queue.topic.name";

    /** The cause under which an operator counts its dead letters as dropped. */
    public static final String DEAD_LETTER_CAUSE = "dead_letter";

    /** The causes whose records are not lost. */
    public static final Set<String> SAVED_CAUSES =
            Set.of(DEAD_LETTER_CAUSE, "saved_late", "late_for_table", "late_for_result");

    public static final double BOTTLENECK_THREADS = 0.5;
    private static final long BOTTLENECK_LAG_MS = 500;

    /** Holds the report of an instance, and the node that has it. */
    public record Instance(int node, InstanceReport report) {}

    /**
     * Describes the work of a step in all instances.
     *
     * @param busyThreads the average number of threads in the step
     * @param busy that number as a fraction of the threads that could be in it, or the used share of the limit of its calls
     * @param operators the reports of its nodes
     */
    public record Load(
            double rate, double busyThreads, double busy, CallLoad calls, List<InstanceReport.Operator> operators) {
        public double msPerRecord() {
            return rate > 0 ? busyThreads * 1_000 / rate : Double.NaN;
        }

        /** Describes a call that has not returned, or is empty. */
        public String stuck() {
            return operators.stream()
                    .map(InstanceReport.Operator::stuck)
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("");
        }
    }

    public Load load(Step step) {
        return Objects.requireNonNull(loads.get(step.id()));
    }

    /** Returns the state of an instance that is neither running nor a standby, if there is one. */
    public String state() {
        List<String> usual = List.of("RUNNING", "STANDBY", "");
        return reports()
                .map(InstanceReport::state)
                .min(Comparator.comparingInt(usual::indexOf))
                .orElse("");
    }

    public Stream<InstanceReport> reports() {
        return instances.stream().map(Instance::report);
    }

    /** Returns the totals of each step in all instances. They contain keys of records. */
    public List<StepReport> totals() {
        Map<String, StepReport> byNode = new LinkedHashMap<>();
        reports()
                .flatMap(report -> report.steps().stream())
                .forEach(step -> byNode.merge(step.node(), step, StepReport::plus));
        return List.copyOf(byNode.values());
    }

    /** Returns the records that the application reads from outside. */
    public double rate() {
        return steps.all().stream()
                .filter(Step::isInput)
                .mapToDouble(step -> load(step).rate())
                .sum();
    }

    public long lag() {
        return inputs.stream().mapToLong(Input::lag).sum();
    }

    public long lagMs() {
        return inputs.stream().mapToLong(Input::lagMs).max().orElse(0);
    }

    /** Returns the greatest lag in the topics of a step, or 0 if it has none. */
    public long lagMs(Step step) {
        return step.topics()
                .mapToLong(topic -> lagMsByTopic.getOrDefault(topic, 0L))
                .reduce(0, Math::max);
    }

    /** Returns the step that is stuck, that takes most of the time while records are waiting, or for whose calls they wait. */
    public Optional<Step> bottleneck() {
        return steps.all().stream()
                .filter(step -> !load(step).stuck().isEmpty())
                .findFirst()
                .or(() -> steps.all().stream()
                        .filter(step -> load(step).busyThreads() >= BOTTLENECK_THREADS)
                        .max(Comparator.comparingDouble(step -> load(step).busyThreads()))
                        .filter(step -> lagMs() >= BOTTLENECK_LAG_MS))
                .or(() -> steps.all().stream()
                        .filter(step -> load(step).calls().isOverdue()
                                || (load(step).calls().now().waiting() > 0 && lagMs() >= BOTTLENECK_LAG_MS))
                        .max(Comparator.comparingLong(
                                step -> load(step).calls().now().oldestMs())));
    }
}
