package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.partition.TrafficListener;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Counts records, bytes and requests per topic and in total. The totals include deleted topics. Thread-safe. */
public final class TopicMetrics implements MetricSource {
    private final TrafficCounters all = new TrafficCounters();
    private final Map<String, TrafficCounters> byTopic = new ConcurrentHashMap<>();

    private static final class TrafficCounters {
        private final Counter recordsIn = new Counter();
        private final Counter bytesIn = new Counter();
        private final Counter bytesOut = new Counter();
        private final Counter produces = new Counter();
        private final Counter failedProduces = new Counter();
        private final Counter fetches = new Counter();
        private final Counter failedFetches = new Counter();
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

        @Override
        public void onProduceRequest() {
            topic.produces.increment();
            all.produces.increment();
        }

        @Override
        public void onProduceFailed() {
            topic.failedProduces.increment();
            all.failedProduces.increment();
        }

        @Override
        public void onFetchRequest(boolean isFailed) {
            topic.fetches.increment();
            all.fetches.increment();
            if (isFailed) {
                topic.failedFetches.increment();
                all.failedFetches.increment();
            }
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
        var lines = new Lines(page, all, new TreeMap<>(byTopic));
        lines.add("messagesin", "Records acknowledged", "MessagesInPerSec", of -> of.recordsIn);
        lines.add("bytesin", "Bytes of batches acknowledged", "BytesInPerSec", of -> of.bytesIn);
        lines.add("bytesout", "Bytes of batches sent to consumers", "BytesOutPerSec", of -> of.bytesOut);
        lines.add(
                "totalproducerequests",
                "Partitions in Produce requests",
                "TotalProduceRequestsPerSec",
                of -> of.produces);
        lines.add(
                "failedproducerequests",
                "Partitions in Produce requests whose records were rejected",
                "FailedProduceRequestsPerSec",
                of -> of.failedProduces);
        lines.add("totalfetchrequests", "Partitions in Fetch requests", "TotalFetchRequestsPerSec", of -> of.fetches);
        lines.add(
                "failedfetchrequests",
                "Partitions in Fetch requests that got an error",
                "FailedFetchRequestsPerSec",
                of -> of.failedFetches);
    }

    private record Lines(MetricPage page, TrafficCounters all, Map<String, TrafficCounters> byTopic) {
        void add(String name, String meaning, String kafkaName, Function<TrafficCounters, Counter> counter) {
            Family family = page.counter(
                    "kafka_server_brokertopicmetrics_" + name + "_total",
                    meaning + "; without the label topic: of all topics (" + kafkaName + ").");
            family.add(counter.apply(all).value());
            byTopic.forEach((topic, counters) ->
                    family.addDetail(counter.apply(counters).value(), "topic", topic));
        }
    }
}
