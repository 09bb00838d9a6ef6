package io.splashdam.engine.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Avg;
import org.apache.kafka.common.metrics.stats.CumulativeSum;
import org.apache.kafka.common.metrics.stats.Max;
import org.apache.kafka.common.metrics.stats.Min;

/** Records the metrics of one task and its sources. Created and owned by the thread that runs the task. */
public final class TaskMetrics implements AutoCloseable {
    private final AppMetrics metrics;
    private final String task;
    private final String thread = Thread.currentThread().getName();
    private final List<MetricGroup> groups = new ArrayList<>();
    private final Map<String, Sensor> consumedByTopic = new HashMap<>();
    private final Map<String, Latency> latencyByTopic = new HashMap<>();
    private final Sensor dropped;
    private long droppedCount;

    private record Latency(Sensor extremes, Sensor average) {}

    public TaskMetrics(AppMetrics metrics, String task) {
        this.metrics = metrics;
        this.task = task;
        this.dropped = group("stream-task-metrics").counter("dropped-records");
    }

    private MetricGroup group(String name, String... tags) {
        List<String> all = new ArrayList<>(List.of("thread-id", thread, "task-id", task));
        all.addAll(List.of(tags));
        MetricGroup group = metrics.group(name, all.toArray(String[]::new));
        groups.add(group);
        return group;
    }

    /** Adds the metrics of a source node and the topics that it reads. */
    public void addSource(String node, List<String> topics) {
        MetricGroup ofNode = group("stream-processor-node-metrics", "processor-node-id", node);
        Latency latency = new Latency(ofNode.sensor("extremes"), ofNode.sensor("average"));
        String description = "The milliseconds from the timestamp of a record to its processing";
        ofNode.add(latency.extremes(), "record-e2e-latency-min", description, new Min());
        ofNode.add(latency.extremes(), "record-e2e-latency-max", description, new Max());
        ofNode.add(latency.average(), "record-e2e-latency-avg", description + ", averaged over batches", new Avg());
        for (String topic : topics) {
            MetricGroup ofTopic = group("stream-topic-metrics", "processor-node-id", node, "topic", topic);
            Sensor consumed = ofTopic.sensor("consumed");
            ofTopic.add(consumed, "records-consumed-total", "The number since the start", new CumulativeSum());
            consumedByTopic.put(topic, consumed);
            latencyByTopic.put(topic, latency);
        }
    }

    /** Records a batch of a topic with the smallest, average and largest age of its records in milliseconds. */
    public void consumed(String topic, int records, long minAgeMs, double averageAgeMs, long maxAgeMs) {
        Sensor consumed = consumedByTopic.get(topic);
        Latency latency = latencyByTopic.get(topic);
        if (consumed != null && latency != null) {
            consumed.record(records);
            latency.extremes().record((double) minAgeMs);
            latency.extremes().record((double) maxAgeMs);
            latency.average().record(averageAgeMs);
        }
    }

    /** Sets the number of records that the task has dropped since it was created. */
    public void dropped(long count) {
        if (count > droppedCount) {
            dropped.record((double) (count - droppedCount));
            droppedCount = count;
        }
    }

    @Override
    public void close() {
        groups.forEach(MetricGroup::close);
    }
}
