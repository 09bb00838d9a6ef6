package io.splashdam.streams.engine.log;

import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.task.Outputs;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Reads and writes a small compacted topic with one partition, whose keys and values are text. */
public final class CompactedTopic {
    /**
     * Follows the id of a pipeline in the name of the topic with its own records. The engine uses only partition 0 of
     * it (docs/internals/design/pipelines.md).
     */
    public static final String PIPELINE_SUFFIX = "-splashdam-records";

    /** Ends the name of the topic in which a pipeline keeps hashes of its sent results during a recalculation. It is not compacted. */
    public static final String SENT_SUFFIX = "-splashdam-sent";

    /** The key that {@link #read} adds to definitions whose stores need a migration. They keep it until they have been migrated. */
    public static final String EARLIER_FORMAT = "@earlier-format";

    /** The format that is written. Later formats are named only where they apply: 5 in the offsets of tasks with timers, and 6 in a {@link ResetMarker}. */
    public static final int FORMAT = 4;

    private CompactedTopic() {}

    /**
     * Returns the last committed value of each key in a topic of an application or pipeline. The topic must exist.
     *
     * @throws StartFailure if the topic has a format that this version does not read
     */
    public static Map<String, String> read(LogClient logClient, String topic) {
        Map<String, String> values = read(logClient, topic, 0);
        String version = values.remove(FormatVersion.KEY);
        // Only the definitions always have a version, since format 2.
        boolean hasDefinitions = !values.isEmpty() && topic.endsWith(EngineConfig.definitionsTopic(""));
        boolean isFirst = version == null && hasDefinitions;
        FormatVersion.APPLICATION.check("Topic " + topic, isFirst ? "1" : version, StartFailure::new);
        if (hasDefinitions && Integer.parseInt(Objects.requireNonNull(version).strip()) < FORMAT) {
            values.put(EARLIER_FORMAT, "true");
        }
        return values;
    }

    /** Writes the format version and some values, and creates the topic if necessary. An empty value deletes its key. */
    public static void write(
            LogClient logClient, String applicationId, String topic, Map<String, ?> values, long nowMs) {
        logClient.createTopicIfAbsent(topic, 1, Map.of("cleanup.policy", "compact"));
        // A transaction would fence other instances that start at the same time. They write the same records.
        try (OutputTransaction writer = OutputTransaction.atLeastOnce(logClient, applicationId, "definitions")) {
            // The version must be stored before anything that another version would misread.
            String version = String.valueOf(FORMAT);
            writer.topic(topic).append(0, row(FormatVersion.KEY, version, nowMs));
            writer.commit();
            Outputs.TopicOutput output = writer.topic(topic);
            values.forEach((key, value) -> output.append(0, row(key, value.toString(), nowMs)));
            writer.commit();
        }
    }

    /** Adds the format version and some values to a transaction. An empty value deletes its key. */
    public static void write(OutputTransaction transaction, String topic, int partition, Map<String, String> values) {
        long nowMs = System.currentTimeMillis();
        Outputs.TopicOutput output = transaction.topic(topic);
        // The version must be stored before anything that another version would misread.
        output.append(partition, row(FormatVersion.KEY, String.valueOf(FORMAT), nowMs));
        values.forEach((key, value) -> output.append(partition, row(key, value, nowMs)));
    }

    /** Writes some values to a partition of an existing topic, without a format version. An empty value deletes its key. */
    public static void append(
            LogClient logClient, String topic, int partition, Map<String, String> values, long nowMs) {
        try (OutputTransaction writer = OutputTransaction.atLeastOnce(logClient, topic, "reset")) {
            values.forEach((key, value) -> writer.topic(topic).append(partition, row(key, value, nowMs)));
            writer.commit();
        }
    }

    /** Deletes the selected keys in all partitions of any compacted topic. */
    public static void deleteKeys(LogClient logClient, String topic, Predicate<String> isSelected, long nowMs) {
        for (int partition = logClient.partitionCount(topic) - 1; partition >= 0; partition--) {
            Map<String, String> deleted = read(logClient, topic, partition);
            deleted.keySet().removeIf(isSelected.negate());
            deleted.replaceAll((key, value) -> "");
            append(logClient, topic, partition, deleted, nowMs);
        }
    }

    /** Returns a record for such a topic. An empty value deletes its key. */
    public static Row row(String key, String value, long nowMs) {
        byte[] bytes = value.isEmpty() ? null : value.getBytes(StandardCharsets.UTF_8);
        return Row.reusable().wrap(key.getBytes(StandardCharsets.UTF_8), bytes, nowMs, List.of());
    }

    /** Returns the last committed value of each key in a partition of any topic. */
    public static Map<String, String> read(LogClient logClient, String topic, int partition) {
        Map<String, String> values = new LinkedHashMap<>();
        forEach(
                logClient.entries(topic, partition),
                0,
                (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) -> {
                    String name = new String(key, keyAt, keyLength, StandardCharsets.UTF_8);
                    if (valueLength < 0) {
                        values.remove(name);
                    } else {
                        values.put(name, new String(value, valueAt, valueLength, StandardCharsets.UTF_8));
                    }
                });
        return values;
    }

    /** Passes the records from an offset on to a receiver, and closes the reader. Returns the next offset. */
    public static long forEach(ChangelogReader reader, long fromOffset, ChangelogReader.RecordReceiver receiver) {
        try (reader) {
            long at = Math.max(fromOffset, reader.beginningOffset());
            while (at < reader.endOffset()) {
                at = reader.read(at, receiver);
                at = at == ChangelogReader.DELETED ? reader.beginningOffset() : at;
            }
            return at;
        }
    }
}
