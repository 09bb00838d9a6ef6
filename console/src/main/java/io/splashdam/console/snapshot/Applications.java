package io.splashdam.console.snapshot;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Calls;
import io.splashdam.broker.console.InstanceReport.Input;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.snapshot.ApplicationState.Instance;
import io.splashdam.console.snapshot.ApplicationState.Load;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds up the reports of the instances of each application. Used by one thread at a time. */
final class Applications {
    /** The counters of a source with many topics are only shown at the first ones. */
    private static final int MAX_TOPICS_WITH_COUNTERS = 20;

    private final Rates rates;
    private Map<String, ApplicationState> last = Map.of();

    /** Holds the counters of a node in one instance. */
    private record Counters(InstanceReport report, InstanceReport.Operator operator) {}

    Applications(Rates rates) {
        this.rates = rates;
    }

    Map<String, ApplicationState> observe(Map<Integer, NodeReport> reports, Map<String, GroupState> groups) {
        Map<String, Map<String, Instance>> instances = new HashMap<>();
        Map<String, InstanceReport> described = new HashMap<>();
        reports.forEach((node, report) -> {
            for (InstanceReport each : report.instances()) {
                instances
                        .computeIfAbsent(each.application(), absent -> new TreeMap<>())
                        .merge(
                                each.instance() + (each.countsOneThread() ? " thread" : " instance"),
                                new Instance(node, each),
                                (known, next) -> each.timeMs() > known.report().timeMs() ? next : known);
                if (!each.countsOneThread()) {
                    described.merge(
                            each.application(),
                            each,
                            (known, next) -> known.topology().isEmpty() ? next : known);
                }
            }
        });
        Map<String, ApplicationState> all = new TreeMap<>();
        described.forEach((id, report) -> all.put(
                id,
                application(
                        report, List.copyOf(instances.getOrDefault(id, Map.of()).values()), groups.get(id))));
        last = all;
        return all;
    }

    private ApplicationState application(
            InstanceReport described, List<Instance> reporters, @Nullable GroupState group) {

        String id = described.application();
        ApplicationState before = last.get(id);
        Steps steps = before != null && before.steps().topology().equals(described.topology())
                ? before.steps()
                : Steps.of(
                        id,
                        described.topology(),
                        described.settings().getOrDefault(ApplicationState.DEAD_LETTER_TOPIC, ""));
        List<GroupState.Reading> readings = group == null ? List.of() : group.readings();
        List<Instance> instances = reporters.stream()
                .filter(each -> !each.report().countsOneThread())
                .toList();
        Set<String> topics = steps.all().stream().flatMap(Step::topics).collect(Collectors.toSet());
        List<Input> inputs = new ArrayList<>();
        double growth = 0;
        for (Instance instance : instances) {
            InstanceReport report = instance.report();
            inputs.addAll(report.inputs());
            growth += rates.ofGauge(
                    List.of("lag", id, report.instance()),
                    report.timeMs(),
                    report.inputs().stream().mapToLong(Input::lag).sum());
        }
        if (inputs.isEmpty()) {
            for (GroupState.Reading reading : readings) {
                // A group keeps the offsets of topics that an earlier topology has read.
                if (topics.contains(reading.topic()) || topics.isEmpty()) {
                    reading.partitions()
                            .forEach(at -> inputs.add(new Input(at.topic(), at.partition(), at.lag(), at.lagMs())));
                    growth += reading.growth();
                }
            }
        }
        return new ApplicationState(
                id,
                instances,
                steps,
                loads(steps, reporters, instances, readings),
                inputs,
                inputs.stream().collect(Collectors.toMap(Input::topic, Input::lagMs, Math::max)),
                growth);
    }

    /** The rate of a topic is not used, because a client can name any topic, and others may write to it too. */
    private Map<String, Load> loads(
            Steps steps, List<Instance> reporters, List<Instance> instances, List<GroupState.Reading> readings) {
        // The counters of only some threads of Kafka Streams would give rates that are too low.
        boolean isComplete = reporters.size() - instances.size()
                == instances.stream().mapToInt(each -> each.report().threads()).sum();
        Map<String, List<Counters>> counters = new HashMap<>();
        for (Instance each : isComplete ? reporters : instances) {
            each.report()
                    .operators()
                    .forEach((node, operator) -> counters.computeIfAbsent(node, absent -> new ArrayList<>())
                            .add(new Counters(each.report(), operator)));
        }
        Map<String, Double> committed =
                readings.stream().collect(Collectors.toMap(GroupState.Reading::topic, GroupState.Reading::rate));
        Map<Integer, Long> threads = threadsBySubTopology(instances);
        Map<String, Load> loads = new HashMap<>();
        for (Step step : steps.all()) {
            double uncounted = step.method().equals(Step.DEAD_LETTERS)
                    ? instances.stream()
                            .mapToDouble(each -> deadLetterRate(each.report()))
                            .sum()
                    : committed.getOrDefault(step.topic(), Double.NaN);
            loads.put(step.id(), load(step, counters, threads.getOrDefault(step.subTopology(), 0L), uncounted));
        }
        return loads;
    }

    /** Returns how many threads can run each sub-topology at the same time. */
    private static Map<Integer, Long> threadsBySubTopology(List<Instance> instances) {
        Map<Integer, Long> threads = new HashMap<>();
        for (Instance instance : instances) {
            instance.report().tasks().stream()
                    .collect(Collectors.groupingBy(InstanceReport.Task::subTopology, Collectors.counting()))
                    .forEach((part, tasks) ->
                            threads.merge(part, Math.min(instance.report().threads(), tasks), Long::sum));
        }
        return threads;
    }

    private double deadLetterRate(InstanceReport report) {
        long letters = report.operators().values().stream()
                .mapToLong(each -> each.dropped().getOrDefault(ApplicationState.DEAD_LETTER_CAUSE, 0L))
                .sum();
        return rates.ofCounter(List.of("letters", report.application(), report.instance()), report.timeMs(), letters);
    }

    /** {@code uncounted} is the rate of a step whose records the instances do not count. */
    private Load load(Step step, Map<String, List<Counters>> counters, long threads, double uncounted) {
        List<InstanceReport.Operator> operators = new ArrayList<>();
        double rate = Double.NaN;
        double busyThreads = Double.NaN;
        Calls calls = Calls.NONE;
        double attempts = 0;
        double failures = 0;
        double attemptMs = 0;
        for (InstanceReport.Node node : step.nodes()) {
            if (node.topics().size() > MAX_TOPICS_WITH_COUNTERS
                    && !node.topics().subList(0, MAX_TOPICS_WITH_COUNTERS).contains(step.topic())) {
                continue;
            }
            for (Counters each : counters.getOrDefault(node.name(), List.of())) {
                InstanceReport report = each.report();
                InstanceReport.Operator operator = each.operator();
                operators.add(operator);
                List<?> key = List.of(report.application(), report.instance(), node.name());
                if (operator.records() >= 0 && step.entries().contains(node.name())) {
                    rate = plus(rate, rates.ofCounter(List.of("records", key), report.timeMs(), operator.records()));
                }
                Calls own = operator.calls();
                calls = calls.plus(own);
                if (own.limit() > 0) {
                    attempts += rates.ofCounter(List.of("attempts", key), report.timeMs(), own.attempts());
                    failures += rates.ofCounter(List.of("failures", key), report.timeMs(), own.failures());
                    attemptMs += rates.ofCounter(List.of("attemptMs", key), report.timeMs(), own.attemptMs());
                }
                if (operator.busyMs() >= 0) {
                    busyThreads = plus(
                            busyThreads,
                            rates.ofCounter(List.of("busy", key), report.timeMs(), operator.busyMs()) / 1_000);
                }
            }
        }
        double usedLimit = calls.limit() > 0 ? (double) calls.inFlight() / calls.limit() : 0;
        return new Load(
                Double.isNaN(rate) ? uncounted : rate,
                busyThreads,
                Math.min(1, Math.max(usedLimit, busyThreads / Math.max(1, threads))),
                new CallLoad(calls, attemptMs / attempts, failures / attempts),
                operators);
    }

    private static double plus(double sumOrUnknown, double value) {
        return Double.isNaN(sumOrUnknown) ? value : sumOrUnknown + value;
    }
}
