package io.splashdam.connect.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.RetriableFailure;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.engine.task.Outputs;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the source offsets of an application in a compacted topic with one partition,
 * {@code application.id-connect-offsets}.
 *
 * <pre>
 *   key: connector TAB source partition      value: the offset, in the format of the source; null if it was deleted
 * </pre>
 *
 * A task reads the offsets after it has opened its transaction, which fences earlier instances. It writes them in the
 * same transaction as the records. Used by one thread.
 */
final class SourceOffsets {
    private static final long CHECK_INTERVAL_NS = 20_000_000;
    private static final Map<String, String> TOPIC_CONFIG = Map.of("cleanup.policy", "compact");

    private final String topic;
    private final String prefix;
    private final Map<String, @Nullable String> changed = new LinkedHashMap<>();

    SourceOffsets(String applicationId, String connector) {
        this.topic = topicOf(applicationId);
        this.prefix = connector + "\t";
    }

    static String topicOf(String applicationId) {
        return applicationId + "-connect-offsets";
    }

    static void createTopic(LogClient logClient, String applicationId) {
        logClient.createTopicIfAbsent(topicOf(applicationId), 1, TOPIC_CONFIG);
    }

    /** Returns the offsets that this connector committed last, by source partition. */
    Map<String, String> read(LogClient logClient, BooleanSupplier shouldWait) throws RetriableFailure {
        awaitOpenTransactions(logClient, shouldWait);
        changed.clear();
        Map<String, String> offsets = new LinkedHashMap<>();
        try (ChangelogReader reader = logClient.changelog(topic, 0)) {
            long at = reader.beginningOffset();
            while (at < reader.endOffset()) {
                at = reader.read(at, (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) -> {
                    String name = new String(key, keyAt, keyLength, StandardCharsets.UTF_8);
                    if (name.startsWith(prefix)) {
                        String partition = name.substring(prefix.length());
                        if (valueLength < 0) {
                            offsets.remove(partition);
                        } else {
                            offsets.put(partition, new String(value, valueAt, valueLength, StandardCharsets.UTF_8));
                        }
                    }
                });
            }
        }
        return offsets;
    }

    /** An open transaction of another connector hides the offsets that this one has committed after its beginning. */
    private void awaitOpenTransactions(LogClient logClient, BooleanSupplier shouldWait) throws RetriableFailure {
        TopicPartition partition = new TopicPartition(topic, 0);
        long written = logClient.logEndOffsets(Set.of(partition)).getOrDefault(partition, 0L);
        while (logClient.endOffset(partition) < written) {
            if (!shouldWait.getAsBoolean()) {
                throw new RetriableFailure("another connector has an open transaction in " + topic, null);
            }
            LockSupport.parkNanos(this, CHECK_INTERVAL_NS);
        }
    }

    void put(String partition, @Nullable String offset) {
        changed.put(partition, offset);
    }

    boolean hasChanged() {
        return !changed.isEmpty();
    }

    void write(Outputs outputs, long nowMs) {
        Outputs.TopicOutput output = outputs.topic(topic);
        Row row = Row.reusable();
        changed.forEach((partition, offset) -> {
            row.key().wrapBytes((prefix + partition).getBytes(StandardCharsets.UTF_8));
            row.value().wrapBytes(offset == null ? null : offset.getBytes(StandardCharsets.UTF_8));
            output.append(0, row.reuse(nowMs, List.of(), null));
        });
        changed.clear();
    }
}
