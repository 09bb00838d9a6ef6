package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.Histogram;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts what the producers of Kafka's protocol send, for the console. Thread-safe. */
public final class ProducerTraffic {
    /** Further writers are not counted until others have become idle. */
    private static final int MAX_WRITERS = 1_000;

    private static final int MAX_CLIENT_ID_CHARS = 200;

    private final Map<Writer, Counter> records = new ConcurrentHashMap<>();
    private final Histogram latency = new Histogram();
    private Map<Writer, Long> lastRead = Map.of();

    /** Identifies the producers with one client id that write to one topic. */
    public record Writer(String clientId, String topic) {
        // The generated methods would delay the first Produce request, because they link method handles.
        @Override
        public boolean equals(Object other) {
            return other instanceof Writer writer && clientId.equals(writer.clientId) && topic.equals(writer.topic);
        }

        @Override
        public int hashCode() {
            return 31 * clientId.hashCode() + topic.hashCode();
        }
    }

    /** Counts the records of a valid batch. */
    public void onReceived(String clientId, String topic, int count) {
        Writer writer = new Writer(clientId, topic);
        Counter counter = records.get(writer);
        if (counter == null && records.size() < MAX_WRITERS && clientId.length() <= MAX_CLIENT_ID_CHARS) {
            counter = records.computeIfAbsent(writer, absent -> new Counter());
        }
        if (counter != null) {
            counter.add(count);
        }
    }

    /** Returns the durations of Produce requests. */
    public Histogram latency() {
        return latency;
    }

    /** Returns the counts. If room is getting short, it forgets the writers that were idle since the last call. */
    public synchronized Map<Writer, Long> read() {
        Map<Writer, Long> counts = new HashMap<>();
        records.forEach((writer, counter) -> counts.put(writer, counter.value()));
        if (counts.size() > MAX_WRITERS / 2) {
            lastRead.forEach((writer, count) -> {
                if (count.equals(counts.get(writer))) {
                    records.remove(writer);
                }
            });
        }
        lastRead = counts;
        return counts;
    }
}
