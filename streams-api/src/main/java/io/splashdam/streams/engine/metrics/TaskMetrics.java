package io.splashdam.streams.engine.metrics;

import io.splashdam.state.StoreType;
import io.splashdam.state.store.RawStore;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Avg;
import org.apache.kafka.common.metrics.stats.CumulativeSum;
import org.apache.kafka.common.metrics.stats.Max;
import org.apache.kafka.common.metrics.stats.Min;
import org.apache.kafka.common.metrics.stats.Rate;

/** Records the metrics of one task, its sources and its stores. Created and owned by the thread that runs the task. */
public final class TaskMetrics implements AutoCloseable {
    /** The properties of RocksDB that Kafka Streams reports at the level INFO. */
    private static final List<String> ROCKSDB_PROPERTIES = List.of(
            "num-entries-active-mem-table",
            "num-deletes-active-mem-table",
            "num-entries-imm-mem-tables",
            "num-deletes-imm-mem-tables",
            "num-immutable-mem-table",
            "cur-size-active-mem-table",
            "cur-size-all-mem-tables",
            "size-all-mem-tables",
            "mem-table-flush-pending",
            "num-running-flushes",
            "compaction-pending",
            "num-running-compactions",
            "estimate-pending-compaction-bytes",
            "total-sst-files-size",
            "live-sst-files-size",
            "num-live-versions",
            "block-cache-capacity",
            "block-cache-usage",
            "block-cache-pinned-usage",
            "estimate-num-keys",
            "estimate-table-readers-mem",
            "background-errors");

    private final AppMetrics metrics;
    private final String task;
    private final String thread = Thread.currentThread().getName();
    private final List<MetricGroup> groups = new ArrayList<>();
    private final Map<String, Sensor> consumedByTopic = new HashMap<>();
    private final Map<String, Latency> latencyByTopic = new HashMap<>();
    private final List<Counter> counters = new ArrayList<>();

    private record Latency(Sensor extremes, Sensor average) {}

    /** Passes the growth of a total to a sensor. */
    private static final class Counter {
        private final Sensor sensor;
        private final LongSupplier total;
        private long recorded;

        Counter(Sensor sensor, LongSupplier total) {
            this.sensor = sensor;
            this.total = total;
        }

        void update() {
            long growth = total.getAsLong() - recorded;
            if (growth > 0) {
                sensor.record((double) growth);
                recorded += growth;
            }
        }
    }

    /** @param dropped returns the number of records that the task has dropped since it was created */
    public TaskMetrics(AppMetrics metrics, String task, LongSupplier dropped) {
        this.metrics = metrics;
        this.task = task;
        counters.add(new Counter(group("stream-task-metrics").counter("dropped-records"), dropped));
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

    /** Adds the metrics of a store, unless the application implements it. */
    public void addStore(RawStore store) {
        if (!(store.spec().type() instanceof StoreType.BuiltIn type)) {
            return;
        }
        boolean isPersistent = type == StoreType.BuiltIn.PERSISTENT;
        String kind = switch (store.spec().shape().kind()) {
            case WINDOW -> "-window";
            case SESSION -> "-session";
            default -> "";
        };
        MetricGroup ofStore = group(
                "stream-state-metrics", (isPersistent ? "rocksdb" : "in-memory") + kind + "-state-id", store.name());
        Sensor puts = ofStore.sensor("put");
        ofStore.add(puts, "put-rate", "The number of updates and deletions per second", new Rate());
        counters.add(new Counter(puts, store::writeCount));
        for (String name : isPersistent ? ROCKSDB_PROPERTIES : List.<String>of()) {
            ofStore.gauge(name, "A property of RocksDB", () -> BigInteger.valueOf(store.property("rocksdb." + name)));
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

    /** Reads the numbers of dropped records and of writes, which the task counts itself. */
    public void update() {
        counters.forEach(Counter::update);
    }

    @Override
    public void close() {
        groups.forEach(MetricGroup::close);
    }
}
