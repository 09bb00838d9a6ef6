package io.splashdam.pipeline.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.KnownPartitions;
import io.splashdam.streams.engine.log.LoadState;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.time.LoadHeader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the source offsets of an application in a compacted topic with one partition,
 * {@code application.id-connect-offsets}.
 *
 * <pre>
 *   key: connector TAB source partition      value: the offset, in the format of the source; null if it was deleted
 *   key: connector TAB TAB                   value: the id of the topic that has received the records
 *   key: TAB id of a topic                   value: the name of this topic, which has been restored from a backup
 *   key: TAB "load" TAB connector            value: the {@link LoadState} of its latest load
 *   key: TAB "rows" TAB connector            value: the greatest logical time of its rows, in ms (ADR 179)
 *   key: TAB "later" TAB connector           value: "rows", if it has copied rows after its first load (ADR 184)
 * </pre>
 *
 * A task reads the offsets after it has opened its transaction, which fences earlier instances. It writes them in the
 * same transaction as the records. Used by one thread.
 */
public final class SourceOffsets {
    private static final Logger log = LoggerFactory.getLogger(SourceOffsets.class);
    private static final long CHECK_INTERVAL_NS = 20_000_000;
    private static final Map<String, String> TOPIC_CONFIG = Map.of("cleanup.policy", "compact");

    /** The source partition whose offset is the id of the target topic. */
    private static final String TARGET = "\t";

    /** Begins the keys of the boundaries that a replay needs (ADR 213). */
    public static final String ORDER_PREFIX = "\torder\t";

    private static final String ROWS_PREFIX = "\trows\t";

    private static final String LATER_PREFIX = "\tlater\t";

    private final String topic;
    private final String prefix;
    private final String loadKey;
    private final String rowsKey;
    private final String laterKey;
    private final Map<String, @Nullable String> changed = new LinkedHashMap<>();
    private final Set<String> restoredIds = new HashSet<>();
    private @Nullable String newTargetId;
    private LoadState load = LoadState.NONE;

    /** The greatest logical time of the rows, including those of the open transaction. */
    private long newestRowMs;

    /** The same as the log has it, or {@link LoadHeader#NONE}. */
    private long recordedRowMs;

    private boolean hasRows;
    private boolean hasLaterRows;
    private boolean hasRecordedLaterRows;

    SourceOffsets(String applicationId, String connector) {
        this.topic = topicOf(applicationId);
        this.prefix = connector + "\t";
        this.loadKey = LoadState.KEY_PREFIX + connector;
        this.rowsKey = ROWS_PREFIX + connector;
        this.laterKey = LATER_PREFIX + connector;
    }

    public static String topicOf(String applicationId) {
        return applicationId + KnownPartitions.CONNECTOR_TOPIC_SUFFIX;
    }

    static void createTopic(LogClient logClient, String applicationId) {
        logClient.createTopicIfAbsent(topicOf(applicationId), 1, TOPIC_CONFIG);
    }

    /** Returns the greatest logical time of the rows of some sources, or {@link LoadHeader#NONE} if one of them has recorded none. */
    public static long newestRowMs(LogClient logClient, String applicationId, List<String> sources) {
        Map<String, String> entries = entries(logClient, applicationId);
        long newestMs = 0;
        for (String source : sources) {
            String timeMs = entries.get(ROWS_PREFIX + source);
            if (timeMs == null) {
                return LoadHeader.NONE;
            }
            newestMs = Math.max(newestMs, Long.parseLong(timeMs));
        }
        return newestMs;
    }

    /**
     * Holds what a source has committed.
     *
     * @param offsets by source partition; empty if the source starts from its beginning
     * @param hasLaterRows true if it has copied the rows of a joined table after its first load
     */
    public record Committed(Map<String, String> offsets, boolean hasLaterRows) {}

    /** Returns what some sources have committed, by their names. The map has the name of each source and its topic. */
    public static Map<String, Committed> committed(
            LogClient logClient, String applicationId, Map<String, String> topicsBySource) {
        Map<String, String> entries = topicsBySource.isEmpty() ? Map.of() : entries(logClient, applicationId);
        Map<String, Committed> all = new HashMap<>();
        topicsBySource.forEach((source, target) -> {
            Map<String, String> offsets = offsetsOf(source, entries);
            String storedId = offsets.remove(TARGET);
            String topicId = logClient.partitionCount(target) < 0 ? "" : logClient.topicId(target);
            boolean isValid = storedId == null || storedId.equals(topicId) || entries.containsKey("\t" + topicId);
            all.put(
                    source,
                    new Committed(isValid ? offsets : Map.of(), isValid && entries.containsKey(LATER_PREFIX + source)));
        });
        return all;
    }

    /** Returns all entries, or none if the topic does not exist. */
    public static Map<String, String> entries(LogClient logClient, String applicationId) {
        String topic = topicOf(applicationId);
        return logClient.partitionCount(topic) < 0 ? Map.of() : CompactedTopic.read(logClient, topic);
    }

    private static Map<String, String> offsetsOf(String source, Map<String, String> entries) {
        String prefix = source + "\t";
        Map<String, String> offsets = new LinkedHashMap<>();
        entries.forEach((key, offset) -> {
            if (key.startsWith(prefix)) {
                offsets.put(key.substring(prefix.length()), offset);
            }
        });
        return offsets;
    }

    /**
     * Lets a stopped source read its origin again, from these offsets on.
     *
     * @param isEmptied false if its topic may keep earlier rows, so that their recorded time stays
     */
    public static void restart(
            LogClient logClient, String applicationId, String source, Map<String, String> from, boolean isEmptied) {
        // Without a recorded time, the rows would count from the time of the wall clock.
        boolean resetsTime = isEmptied && entries(logClient, applicationId).containsKey(ROWS_PREFIX + source);
        replace(logClient, applicationId, source, (offsets, changes) -> {
            offsets.keySet().forEach(partition -> changes.put(source + "\t" + partition, ""));
            from.forEach((partition, offset) -> changes.put(source + "\t" + partition, offset));
            if (resetsTime) {
                changes.put(ROWS_PREFIX + source, "0");
            }
            changes.put(LoadState.KEY_PREFIX + source, "");
        });
    }

    /** Moves all that a removed source has recorded to a new one. */
    public static void adopt(LogClient logClient, String applicationId, String source, String former) {
        Map<String, String> entries = entries(logClient, applicationId);
        Map<String, String> adopted = new LinkedHashMap<>();
        offsetsOf(former, entries).forEach((partition, offset) -> adopted.put(source + "\t" + partition, offset));
        for (String prefix : List.of(ROWS_PREFIX, LATER_PREFIX)) {
            adopted.put(prefix + source, entries.getOrDefault(prefix + former, ""));
        }
        offsetsOf(former, entries).keySet().forEach(partition -> adopted.put(former + "\t" + partition, ""));
        CompactedTopic.write(logClient, applicationId, topicOf(applicationId), adopted, System.currentTimeMillis());
    }

    /** Gives a stopped source other offsets, and forgets that it has copied later rows. */
    public static void accept(LogClient logClient, String applicationId, String source, Map<String, String> accepted) {
        replace(logClient, applicationId, source, (offsets, changes) -> {
            offsets.remove(TARGET);
            offsets.keySet().forEach(partition -> changes.put(source + "\t" + partition, ""));
            accepted.forEach((partition, offset) -> changes.put(source + "\t" + partition, offset));
        });
    }

    /** @param change gets the present offsets, and adds the new entries. An empty value deletes its key */
    private static void replace(
            LogClient logClient,
            String applicationId,
            String source,
            BiConsumer<Map<String, String>, Map<String, String>> change) {
        Map<String, String> entries = entries(logClient, applicationId);
        Map<String, String> changes = new LinkedHashMap<>(Map.of(LATER_PREFIX + source, ""));
        change.accept(offsetsOf(source, entries), changes);
        changes.entrySet().removeIf(each -> each.getValue().equals(entries.getOrDefault(each.getKey(), "")));
        if (!changes.isEmpty()) {
            CompactedTopic.write(logClient, applicationId, topicOf(applicationId), changes, System.currentTimeMillis());
        }
    }

    /** Lets the sources of all pipelines keep their offsets for a topic that has a new id, but its old records. */
    public static void keepFor(LogClient logClient, String restored, long nowMs) {
        Map<String, String> entry = Map.of("\t" + logClient.topicId(restored), restored);
        String suffix = KnownPartitions.CONNECTOR_TOPIC_SUFFIX;
        for (String topic : logClient.topics()) {
            // The topic of a worker of Kafka Connect can have the same suffix.
            if (topic.endsWith(suffix)
                    && CompactedTopic.read(logClient, topic).keySet().stream()
                            .anyMatch(key -> key.endsWith("\t" + TARGET) || key.startsWith(ORDER_PREFIX))) {
                CompactedTopic.write(
                        logClient, topic.substring(0, topic.length() - suffix.length()), topic, entry, nowMs);
            }
        }
    }

    /**
     * Returns those of the offsets that apply to the topic with this id. If it is not the topic that has received the
     * records, all offsets are deleted with the next commit.
     *
     * @param topicId is empty if the brokers do not report it
     */
    Map<String, String> validFor(String target, String topicId, Map<String, String> committed) throws RetriableFailure {
        Map<String, String> valid = new LinkedHashMap<>(committed);
        String storedId = valid.remove(TARGET);
        if (storedId != null && topicId.isEmpty()) {
            throw new RetriableFailure("the brokers do not report the id of topic " + target, null);
        }
        newTargetId = topicId.isEmpty() || topicId.equals(storedId) ? null : topicId;
        if (storedId == null || storedId.equals(topicId) || restoredIds.contains(topicId)) {
            return valid;
        }
        log.warn(
                "Source {} starts from its beginning, because topic {} is new or has been reset."
                        + " Input that has been moved away, rotated or deleted is not read again",
                prefix.strip(),
                target);
        valid.keySet().forEach(partition -> put(partition, null));
        hasLaterRows = false;
        newestRowMs = 0;
        return Map.of();
    }

    /** Returns the offsets that this connector committed last, by source partition. */
    Map<String, String> read(LogClient logClient, BooleanSupplier shouldWait, long nowMs) throws RetriableFailure {
        awaitOpenTransactions(logClient, shouldWait);
        changed.clear();
        Map<String, String> offsets = new LinkedHashMap<>();
        Map<String, String> entries = CompactedTopic.read(logClient, topic);
        load = LoadState.parse(entries.remove(loadKey));
        hasRecordedLaterRows = entries.remove(laterKey) != null;
        hasLaterRows = hasRecordedLaterRows;
        recordedRowMs = Long.parseLong(Objects.requireNonNullElse(entries.remove(rowsKey), "" + LoadHeader.NONE));
        entries.forEach((key, offset) -> {
            if (key.startsWith(prefix)) {
                offsets.put(key.substring(prefix.length()), offset);
            } else if (key.startsWith("\t")) {
                restoredIds.add(key.substring(1));
            }
        });
        // Rows without a recorded time count from the time at which they were read, at the latest.
        newestRowMs = recordedRowMs == LoadHeader.NONE && !offsets.isEmpty() ? nowMs : recordedRowMs;
        hasRows = false;
        return offsets;
    }

    /** Notes the logical time of a row in the open transaction. */
    void onRow(long timeMs, boolean isOfFirstLoad) {
        hasLaterRows |= !isOfFirstLoad;
        newestRowMs = Math.max(newestRowMs, timeMs);
        hasRows = true;
    }

    /** Returns the state that the latest load of this connector had at the last {@link #read}. */
    LoadState load() {
        return load;
    }

    void writeLoad(Outputs outputs, LoadState state, long nowMs) {
        outputs.topic(topic).append(0, CompactedTopic.row(loadKey, state.text(), nowMs));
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

    /** Returns the offsets that have been set since the last {@link #write}. */
    Map<String, String> advanced() {
        Map<String, String> set = new LinkedHashMap<>();
        changed.forEach((partition, offset) -> {
            if (offset != null) {
                set.put(partition, offset);
            }
        });
        return set;
    }

    boolean hasChanged() {
        return !changed.isEmpty();
    }

    void write(Outputs outputs, long nowMs) {
        if (newTargetId != null) {
            put(TARGET, newTargetId);
            newTargetId = null;
        }
        Outputs.TopicOutput output = outputs.topic(topic);
        if (hasRows && newestRowMs != recordedRowMs) {
            output.append(0, CompactedTopic.row(rowsKey, String.valueOf(newestRowMs), nowMs));
            recordedRowMs = newestRowMs;
        }
        if (hasLaterRows != hasRecordedLaterRows) {
            output.append(0, CompactedTopic.row(laterKey, hasLaterRows ? "rows" : "", nowMs));
            hasRecordedLaterRows = hasLaterRows;
        }
        Row row = Row.reusable();
        changed.forEach((partition, offset) -> {
            row.key().wrapBytes((prefix + partition).getBytes(StandardCharsets.UTF_8));
            row.value().wrapBytes(offset == null ? null : offset.getBytes(StandardCharsets.UTF_8));
            output.append(0, row.reuse(nowMs, List.of(), null));
        });
        changed.clear();
    }
}
