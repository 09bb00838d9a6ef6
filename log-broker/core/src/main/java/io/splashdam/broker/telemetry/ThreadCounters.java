package io.splashdam.broker.telemetry;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Operator;
import io.splashdam.broker.console.WaitingResults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the metrics that a stream thread of Kafka Streams pushes (KIP-1076). See {@link InstanceReport#countsOneThread}. */
final class ThreadCounters {
    private static final String STATE = "org.apache.kafka.stream.thread.thread.state";

    /** Consumers of the classic protocol do not have this metric, and their applications do not describe their topologies. */
    private static final String NEW_PROTOCOL = "org.apache.kafka.consumer.application.event.queue.size";

    private static final String CONSUMED = "org.apache.kafka.stream.topic.records.consumed.total";
    private static final String PRODUCED = "org.apache.kafka.stream.topic.records.produced.total";

    static final List<String> METRICS = List.of(STATE, NEW_PROTOCOL, CONSUMED, PRODUCED);

    private ThreadCounters() {}

    /** Returns null unless the metrics are from Kafka Streams with the streams protocol. */
    static @Nullable InstanceReport of(List<MetricPoint> points) {
        MetricPoint state = points.stream()
                .filter(point -> point.name().equals(STATE))
                .findAny()
                .orElse(null);
        if (state == null || points.stream().noneMatch(point -> point.name().equals(NEW_PROTOCOL))) {
            return null;
        }
        Map<String, Long> records = new HashMap<>();
        for (MetricPoint point : points) {
            // Changes of a store count as records that its processor has produced.
            if (point.name().equals(CONSUMED)
                    || (point.name().equals(PRODUCED) && !point.tag("topic").endsWith("-changelog"))) {
                records.merge(point.tag("processor_node_id"), (long) point.value(), Long::sum);
            }
        }
        Map<String, Operator> operators = new HashMap<>();
        records.forEach((node, count) -> operators.put(
                node,
                new Operator(
                        count,
                        InstanceReport.UNKNOWN,
                        InstanceReport.UNKNOWN,
                        InstanceReport.UNKNOWN,
                        InstanceReport.Calls.NONE,
                        Map.of(),
                        Map.of(),
                        "",
                        "",
                        WaitingResults.NONE)));
        return new InstanceReport(
                state.group(),
                state.tag("process_id") + "/" + state.tag("thread_id"),
                "",
                GroupReports.LIBRARY,
                "",
                state.timeMs(),
                0,
                Map.of(),
                "",
                List.of(),
                operators,
                List.of(),
                List.of(),
                List.of());
    }
}
