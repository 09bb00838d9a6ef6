package io.splashdam.console.watch;

import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.snapshot.TopicState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;

/** Identifies a number that the history records. {@code part} is the step of an application, the topic of a group, or empty. */
public record Series(Metric metric, String name, String part) {
    /** Lists what is recorded. */
    public enum Metric {
        MESSAGES_IN,
        PRODUCE_P99_MS,
        DISK_USAGE,
        APPLICATION_LAG,
        APPLICATION_LAG_MS,
        STEP_RATE,
        STEP_BUSY,
        STEP_MS,
        STEP_LAG_MS,
        CONNECTOR_RATE,
        GROUP_LAG,
        GROUP_LAG_MS,
        TOPIC_RATE;

        public Series ofCluster() {
            return of("", "");
        }

        public Series of(String name) {
            return of(name, "");
        }

        public Series of(String name, String part) {
            return new Series(this, name, part);
        }
    }

    /** Returns the values other than 0, the most important first. */
    static Map<Series, Double> valuesOf(Snapshot snapshot) {
        Map<Series, Double> values = new LinkedHashMap<>();
        ObjDoubleConsumer<Series> out = (series, value) -> {
            if (value != 0) {
                values.put(series, value);
            }
        };
        out.accept(
                Metric.MESSAGES_IN.ofCluster(),
                snapshot.topics().values().stream()
                        .filter(topic -> topic.rate() > 0 && !topic.isInternal())
                        .mapToDouble(TopicState::rate)
                        .sum());
        out.accept(Metric.PRODUCE_P99_MS.ofCluster(), snapshot.produceP99Ms());
        out.accept(Metric.DISK_USAGE.ofCluster(), snapshot.diskUsage());
        snapshot.applications().forEach((id, application) -> {
            out.accept(Metric.APPLICATION_LAG.of(id), (double) application.lag());
            out.accept(Metric.APPLICATION_LAG_MS.of(id), (double) application.lagMs());
            for (Step step : application.steps().all()) {
                ApplicationState.Load load = application.load(step);
                out.accept(Metric.STEP_RATE.of(id, step.id()), load.rate());
                out.accept(Metric.STEP_BUSY.of(id, step.id()), load.busy());
                out.accept(Metric.STEP_MS.of(id, step.id()), load.busy() > 0 ? load.msPerRecord() : 0);
                out.accept(Metric.STEP_LAG_MS.of(id, step.id()), (double) application.lagMs(step));
            }
        });
        snapshot.connectors().forEach((id, connector) -> out.accept(Metric.CONNECTOR_RATE.of(id), connector.rate()));
        snapshot.topics().forEach((name, topic) -> out.accept(Metric.TOPIC_RATE.of(name), topic.rate()));
        // Each topic of a group has its own series, because users see different topics. Groups with many topics come
        // last.
        List<GroupState> groups = snapshot.groups().values().stream()
                .sorted(Comparator.comparingInt(group -> group.readings().size()))
                .toList();
        for (GroupState group : groups) {
            // Abandoned groups always have a lag, and would leave no room for later series.
            if (group.hasMembers() || group.rate() > 0 || values.size() < History.MAX_SERIES / 2) {
                for (GroupState.Reading reading : group.readings()) {
                    out.accept(Metric.GROUP_LAG.of(group.id(), reading.topic()), (double) reading.lag());
                    out.accept(Metric.GROUP_LAG_MS.of(group.id(), reading.topic()), (double) reading.lagMs());
                }
            }
        }
        return values;
    }
}
