package io.splashdam.pipeline.provenance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.task.Outputs;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * Reads and writes the compacted topic {@code ID-splashdam-provenance} of a pipeline. Thread-safe, but the last write of an
 * entry wins.
 *
 * <pre>
 *   key: source NAME, application ID or sink NAME      value: a {@link Provenance}
 *   key: replace/sink NAME                             value: the fingerprint of a sink that has to replace its target
 *   key: rewrite/TOPIC/TOPIC_ID                        value: where the history of a rewritten topic begins
 *   key: unmatched/TOPIC                               value: the end offsets of a table when an event may have lacked a row
 *   key: skip/PART/TOPIC_ID/RECORD                     value: the time at which a user has allowed to skip the record
 *   key: input/topics                                  value: the input topics that the pipeline has created, with their settings
 *   key: log/ID                                        value: the time at which an instance has proposed this id of the log
 *   key: replay/NAME                                   value: what a replay has to know, such as the boundary of effects
 * </pre>
 */
public record ProvenanceLog(LogClient logClient, String pipelineId) {
    private static final String REPLACE = "replace/";
    private static final String SKIP = "skip/";
    private static final String LOG = "log/";
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /**
     * Holds the content of the topic.
     *
     * @param replacing the fingerprints of the sinks that have to replace their targets, by their keys
     */
    public record Entries(Map<String, Provenance> parts, Map<String, String> replacing) {}

    public String topic() {
        return pipelineId + ResetMarker.PROVENANCE_SUFFIX;
    }

    /** Returns modifiable maps, which are empty if the topic does not exist. */
    public Entries read() {
        var entries = new Entries(new TreeMap<>(), new TreeMap<>());
        values().forEach((key, value) -> {
            if (key.startsWith(REPLACE)) {
                entries.replacing().put(key.substring(REPLACE.length()), value);
            } else if (!key.contains("/")) {
                entries.parts().put(key, parse(value, Provenance.class));
            }
        });
        return entries;
    }

    private Map<String, String> values() {
        // A request for the topic itself would fail if the pipeline has no permission for this name.
        return logClient.topics().contains(topic()) ? CompactedTopic.read(logClient, topic()) : Map.of();
    }

    /** Returns the random id of the pipeline's log, unless it has none yet. */
    public Optional<String> logId() {
        return firstLogId(values());
    }

    /**
     * Returns the id of the log, and creates it if necessary. Instances that start at once each propose an id, and the first
     * one in the topic counts. Compaction keeps that order, because each proposal has its own key.
     */
    public String createLogId() {
        return logId().orElseGet(() -> {
            Instant now = Instant.now();
            CompactedTopic.write(
                    logClient, pipelineId, topic(), Map.of(LOG + UUID.randomUUID(), now), now.toEpochMilli());
            return firstLogId(CompactedTopic.read(logClient, topic())).orElseThrow();
        });
    }

    private static Optional<String> firstLogId(Map<String, String> values) {
        return values.keySet().stream()
                .filter(key -> key.startsWith(LOG))
                .map(key -> key.substring(LOG.length()))
                .findFirst();
    }

    /** Returns the value of a key that contains a slash, and so describes no part. */
    public <T> Optional<T> value(String key, Class<T> type) {
        return Optional.ofNullable(values().get(key)).map(json -> parse(json, type));
    }

    /** Deletes a key, if it exists. */
    public void delete(String key) {
        if (values().containsKey(key)) {
            CompactedTopic.write(logClient, pipelineId, topic(), Map.of(key, ""), System.currentTimeMillis());
        }
    }

    /** Sets such a value. */
    public void put(String key, Object value) {
        String json = JSON.valueToTree(value).toString();
        CompactedTopic.write(logClient, pipelineId, topic(), Map.of(key, json), System.currentTimeMillis());
    }

    /** Sets such a value with the next commit of a transaction. The topic must exist. */
    public void put(String key, Object value, Outputs transaction) {
        String json = JSON.valueToTree(value).toString();
        transaction.topic(topic()).append(0, CompactedTopic.row(key, json, System.currentTimeMillis()));
    }

    /** Records that a user has allowed a part to skip a record. */
    public void allowSkip(String partAndRecord) {
        Instant now = Instant.now();
        CompactedTopic.write(logClient, pipelineId, topic(), Map.of(SKIP + partAndRecord, now), now.toEpochMilli());
    }

    /** Returns true after {@link #allowSkip}. */
    public boolean allowsSkip(String partAndRecord) {
        return values().containsKey(SKIP + partAndRecord);
    }

    private <T> T parse(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "topic " + topic() + " has the unknown entry " + json
                            + "; use the version of Splashdam that wrote it",
                    e);
        }
    }

    /** Writes some entries, and leaves the others as they are. */
    public void write(Map<String, Provenance> parts) {
        write(new Entries(parts, Map.of()));
    }

    /** Writes some entries. An empty fingerprint of a replacing sink deletes that entry. */
    public void write(Entries entries) {
        Map<String, String> values = new LinkedHashMap<>();
        entries.parts()
                .forEach((key, entry) -> values.put(key, JSON.valueToTree(entry).toString()));
        entries.replacing().forEach((key, fingerprint) -> values.put(REPLACE + key, fingerprint));
        if (!values.isEmpty()) {
            CompactedTopic.write(logClient, pipelineId, topic(), values, System.currentTimeMillis());
        }
    }

    /** Changes the entries of some parts. Parts without an entry are left out. */
    public void update(Collection<String> keys, BiFunction<String, Provenance, Provenance> change) {
        Map<String, Provenance> changed = new TreeMap<>();
        read().parts().forEach((key, entry) -> {
            Provenance next = keys.contains(key) ? change.apply(key, entry) : entry;
            if (!next.equals(entry)) {
                changed.put(key, next);
            }
        });
        write(changed);
    }
}
