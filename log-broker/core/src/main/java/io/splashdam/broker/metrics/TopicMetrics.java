package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.partition.TrafficListener;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Counts records and bytes per topic and in total. The totals include deleted topics. Thread-safe. */
public final class TopicMetrics implements MetricSource {
    private final TrafficCounters all = new TrafficCounters();
    private final Map<String, TrafficCounters> byTopic = new ConcurrentHashMap<>();

    private static final class TrafficCounters {
        private final Counter recordsIn = new Counter();
        private final Counter bytesIn = new Counter();
        private final Counter bytesOut = new Counter();
    }

    /** Adds each event to the counts of one topic and to the totals. */
    private record OfTopic(TrafficCounters topic, TrafficCounters all) implements TrafficListener {
        @Override
        public void onAppended(long records, long bytes) {
            topic.recordsIn.add(records);
            topic.bytesIn.add(bytes);
            all.recordsIn.add(records);
            all.bytesIn.add(bytes);
        }

        @Override
        public void onRead(long bytes) {
            topic.bytesOut.add(bytes);
            all.bytesOut.add(bytes);
        }
    }

    /** Returns the listener for all partitions of a topic. */
    public TrafficListener of(String topic) {
        return new OfTopic(byTopic.computeIfAbsent(topic, absent -> new TrafficCounters()), all);
    }

    /** Removes the counts of a deleted topic. The totals keep them. */
    public void removeTopic(String topic) {
        byTopic.remove(topic);
    }

    @Override
    public void writeTo(MetricPage page) {
        Family recordsIn = page.counter(
                "kafka_server_brokertopicmetrics_messagesin_total",
                "Records acknowledged; without the label topic: of all topics (MessagesInPerSec).");
        Family bytesIn = page.counter(
                "kafka_server_brokertopicmetrics_bytesin_total",
                "Bytes of batches acknowledged; without the label topic: of all topics (BytesInPerSec).");
        Family bytesOut = page.counter(
                "kafka_server_brokertopicmetrics_bytesout_total",
                "Bytes of batches sent to consumers; without the label topic: of all topics (BytesOutPerSec).");
        recordsIn.add(all.recordsIn.value());
        bytesIn.add(all.bytesIn.value());
        bytesOut.add(all.bytesOut.value());
        new TreeMap<>(byTopic).forEach((topic, traffic) -> {
            recordsIn.addDetail(traffic.recordsIn.value(), "topic", topic);
            bytesIn.addDetail(traffic.bytesIn.value(), "topic", topic);
            bytesOut.addDetail(traffic.bytesOut.value(), "topic", topic);
        });
    }
}
