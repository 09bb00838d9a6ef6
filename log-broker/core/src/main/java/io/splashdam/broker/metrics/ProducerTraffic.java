package io.splashdam.broker.metrics;

import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.limit.Share;
import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.Histogram;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts what the producers of Kafka's protocol send, for the console. Thread-safe. */
public final class ProducerTraffic {
    /** A user gets three quarters of what the others leave. Further writers wait until some have become idle. */
    private static final int MAX_WRITERS = 1_000;

    private static final int MAX_CLIENT_ID_CHARS = 200;

    private final Map<Writer, Counted> records = new ConcurrentHashMap<>();
    private final Map<Owner, Integer> writersByOwner = new ConcurrentHashMap<>();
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

    private record Counted(Owner owner, Counter counter) {}

    /** Counts the records of a valid batch. */
    public void onReceived(Owner owner, String clientId, String topic, int count) {
        Writer writer = new Writer(clientId, topic);
        Counted counted = records.get(writer);
        if (counted == null && clientId.length() <= MAX_CLIENT_ID_CHARS && hasRoom(owner)) {
            counted = records.computeIfAbsent(writer, absent -> {
                writersByOwner.merge(owner, 1, Integer::sum);
                return new Counted(owner, new Counter());
            });
        }
        if (counted != null) {
            counted.counter().add(count);
        }
    }

    private boolean hasRoom(Owner owner) {
        return Share.THREE_QUARTERS.room(MAX_WRITERS, records.size(), writersByOwner.getOrDefault(owner, 0), 0) > 0;
    }

    /** Returns the durations of Produce requests. */
    public Histogram latency() {
        return latency;
    }

    /** Returns the counts. If room is getting short, it forgets the writers that were idle since the last call. */
    public synchronized Map<Writer, Long> read() {
        Map<Writer, Long> counts = new HashMap<>();
        records.forEach(
                (writer, counted) -> counts.put(writer, counted.counter().value()));
        if (counts.size() > MAX_WRITERS / 2) {
            lastRead.forEach((writer, count) -> {
                Counted idle = count.equals(counts.get(writer)) ? records.remove(writer) : null;
                if (idle != null) {
                    writersByOwner.compute(idle.owner(), (owner, writers) -> writers == 1 ? null : writers - 1);
                }
            });
        }
        lastRead = counts;
        return counts;
    }
}
