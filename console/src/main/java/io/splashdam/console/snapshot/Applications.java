package io.splashdam.console.snapshot;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Input;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.snapshot.ApplicationState.Instance;
import io.splashdam.console.snapshot.ApplicationState.Load;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds up the reports of the instances of each application. Used by one thread at a time. */
final class Applications {
    private final Rates rates;
    private Map<String, ApplicationState> last = Map.of();

    Applications(Rates rates) {
        this.rates = rates;
    }

    Map<String, ApplicationState> observe(
            Map<Integer, NodeReport> reports, Map<String, TopicState> topics, Map<String, GroupState> groups) {
        Map<String, Map<String, Instance>> instances = new HashMap<>();
        Map<String, InstanceReport> described = new HashMap<>();
        reports.forEach((node, report) -> {
            for (InstanceReport each : report.instances()) {
                instances
                        .computeIfAbsent(each.application(), absent -> new TreeMap<>())
                        .merge(
                                each.instance(),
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
                        report, List.copyOf(instances.getOrDefault(id, Map.of()).values()), topics, groups.get(id))));
        last = all;
        return all;
    }

    private ApplicationState application(
            InstanceReport described,
            List<Instance> reporters,
            Map<String, TopicState> topics,
            @Nullable GroupState group) {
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
        // The counters of only some threads of Kafka Streams would give rates that are too low.
        boolean isComplete = reporters.size() - instances.size()
                == instances.stream().mapToInt(each -> each.report().threads()).sum();
        Map<Integer, Long> threads = threadsBySubTopology(instances);
        Map<String, Load> loads = new HashMap<>();
        for (Step step : steps.all()) {
            loads.put(
                    step.id(),
                    load(
                            step,
                            isComplete ? reporters : instances,
                            threads.getOrDefault(step.subTopology(), 0L),
                            rateInLog(step, topics, readings)));
        }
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
                if (loads.containsKey(Step.idOfTopic(reading.topic())) || loads.isEmpty()) {
                    reading.partitions()
                            .forEach(at -> inputs.add(new Input(at.topic(), at.partition(), at.lag(), at.lagMs())));
                    growth += reading.growth();
                }
            }
        }
        return new ApplicationState(id, instances, steps, loads, inputs, growth);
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

    /** Returns the rate of a topic as the brokers see it, for a step that the instances do not count. */
    private static double rateInLog(Step step, Map<String, TopicState> topics, List<GroupState.Reading> readings) {
        for (GroupState.Reading reading : readings) {
            if (reading.topic().equals(step.topic())) {
                return reading.rate();
            }
        }
        TopicState topic = topics.get(step.topic());
        return topic == null ? Double.NaN : topic.rate();
    }

    private Load load(Step step, List<Instance> instances, long threads, double rateInLog) {
        List<InstanceReport.Operator> operators = new ArrayList<>();
        double rate = Double.NaN;
        double busyThreads = Double.NaN;

        for (Instance instance : instances) {
            InstanceReport report = instance.report();

            for (InstanceReport.Node node : step.nodes()) {
                InstanceReport.Operator operator = report.operators().get(node.name());
                if (operator == null) {
                    continue;
                }
                operators.add(operator);
                List<?> key = List.of(report.application(), report.instance(), node.name());
                if (operator.records() >= 0 && step.entries().contains(node.name())) {
                    rate = plus(rate, rates.ofCounter(List.of("records", key), report.timeMs(), operator.records()));
                }
                if (operator.busyMs() >= 0) {
                    busyThreads = plus(
                            busyThreads,
                            rates.ofCounter(List.of("busy", key), report.timeMs(), operator.busyMs()) / 1_000);
                }
            }
        }
        return new Load(
                Double.isNaN(rate) ? rateInLog : rate,
                busyThreads,
                Math.min(1, busyThreads / Math.max(1, threads)),
                operators);
    }

    private static double plus(double sumOrUnknown, double value) {
        return Double.isNaN(sumOrUnknown) ? value : sumOrUnknown + value;
    }
}
