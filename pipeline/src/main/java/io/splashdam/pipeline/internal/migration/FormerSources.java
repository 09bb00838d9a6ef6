package io.splashdam.pipeline.internal.migration;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceConnector.Readers;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.migration.SourceMigration.Migrated;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.row.TopicReaders;
import io.splashdam.pipeline.internal.task.SourceTopic;
import io.splashdam.pipeline.internal.task.TopicHistory;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the entries of {@code ID-connect-offsets}, and writes nothing. Used by one thread.
 *
 * <pre>
 *   SOURCE TAB PARTITION   an offset              TAB rows TAB SOURCE    the greatest logical time of its rows
 *   SOURCE TAB TAB         the id of its topic    TAB later TAB SOURCE   present if it has copied later rows
 *   TAB TOPIC_ID           a restored topic       TAB load TAB SOURCE    the state of its latest snapshot
 * </pre>
 */
final class FormerSources {
    /** Null if the program has only connectors of its own. */
    private final @Nullable SourceMigration migration = ServiceLoader.load(
                    SourceMigration.class, SourceMigration.class.getClassLoader())
            .findFirst()
            .orElse(null);

    private final Request request;
    private final LogClient logClient;
    private final Map<String, String> entries;
    private final Map<String, Map<String, String>> offsetsBySource = new HashMap<>();
    private final Map<String, String> progress = new HashMap<>();
    private final Map<String, String> general = new HashMap<>();
    private final Set<String> withOtherFingerprints = new HashSet<>();
    private final Set<String> withAcceptedEdits = new HashSet<>();

    /** False if the pipeline has left it to its user to apply changed rows to earlier events. */
    private final boolean followsEdits;

    FormerSources(Request request, Map<String, String> entries, FormerProvenance provenance) {
        this.request = request;
        this.logClient = request.cluster().logClient();
        this.entries = entries;
        this.followsEdits = Objects.requireNonNull(request.definition())
                .settings()
                .recalculation()
                .isOnChange();
        entries.forEach(this::convert);

        Map<String, Map<String, Migrated>> byTopic = new HashMap<>();
        for (ConnectorDefinition connector : request.graph().connectors()) {
            migrate(connector)
                    .ifPresent(migrated -> byTopic.computeIfAbsent(connector.topic(), any -> new HashMap<>())
                            .put(connector.name(), migrated));
        }
        byTopic.forEach((topic, sources) -> adopt(topic, sources, provenance));
        offsetsBySource.forEach((source, offsets) -> offsets.forEach(
                (partition, at) -> progress.put("offset/" + source + "/" + partition, Json.of(Map.of("at", at)))));
    }

    private void convert(String key, String value) {
        String[] parts = key.split("\t", 2);
        if (parts.length == 1) {
            // The partitions that the sinks have read have the same keys in both formats.
            progress.put(key, value);
        } else if (parts[0].isEmpty()) {
            convertOwn(parts[1].split("\t", 2), value);
        } else if (parts[1].equals("\t")) {
            progress.put("target/" + parts[0], Json.of(Map.of("topicId", value)));
        } else if (parts[1].equals("table-revision") && !followsEdits) {
            withAcceptedEdits.add("source " + parts[0]);
        } else {
            offsetsBySource.computeIfAbsent(parts[0], any -> new HashMap<>()).put(parts[1], value);
        }
    }

    private void convertOwn(String[] key, String value) {
        if (key.length == 1) {
            general.put("restored-topic/" + key[0], Json.of(Map.of("name", value)));
        } else if (key[0].equals("load")) {
            progress.put("load/" + key[1], value);
        } else if (key[0].equals("rows")) {
            boolean hasLaterRows = entries.containsKey("\tlater\t" + key[1]);
            if (hasLaterRows && !followsEdits) {
                withAcceptedEdits.add("source " + key[1]);
            }
            progress.put(
                    "rows/" + key[1],
                    Json.of(Map.of("newestMs", Long.parseLong(value), "hasLaterRows", hasLaterRows && followsEdits)));
        }
    }

    private Optional<Migrated> migrate(ConnectorDefinition connector) {
        Map<String, String> offsets = offsetsBySource.get(connector.name());
        SourceConnector source = connector.source();
        if (offsets == null || source == null || migration == null) {
            return Optional.empty();
        }
        String topic = connector.topic();
        SourceConnector.Context former = new SourceTopic(
                        request.graph().isOnlyTable(topic), Repeats.COUNT, Readers.UNKNOWN, TopicReaders.UNKNOWN, null)
                .context(
                        connector.name(),
                        offsets,
                        true,
                        new TopicHistory(logClient, request.pipelineId(), topic),
                        () -> {});
        try {
            Optional<Migrated> migrated = migration.migrate(source, former, hasWholeHistory(topic));
            migrated.ifPresent(each -> offsetsBySource.put(connector.name(), each.offsets()));
            migrated.filter(Migrated::hasOtherFingerprint).ifPresent(any -> withOtherFingerprints.add(connector.key()));
            return migrated;
        } catch (IOException e) {
            throw new PipelineException(
                    PipelineException.Reason.FAILED,
                    connector + " cannot be migrated: " + e.getMessage() + "; remove the cause, and start again",
                    e);
        }
    }

    private boolean hasWholeHistory(String topic) {
        int partitions = logClient.partitionCount(topic);
        return partitions > 0
                && !request.cluster().isCompacted(topic)
                && IntStream.range(0, partitions)
                        .allMatch(number -> logClient.beginningOffset(new TopicPartition(topic, number)) == 0);
    }

    private void adopt(String topic, Map<String, Migrated> sources, FormerProvenance provenance) {
        if (logClient.partitionCount(topic) > 0) {
            long writerCount = Math.max(sources.size(), provenance.count("writes", topic));
            var adoption = new Adoption(request, topic, sources, writerCount, provenance.count("shared", topic) > 0);
            general.put("adopted/" + topic, Json.of(adoption.records()));
        }
    }

    /** Returns the records of the partition for the progress of connectors. */
    Map<String, String> progressRecords() {
        return progress;
    }

    Map<String, String> generalRecords() {
        return general;
    }

    /**
     * Returns the keys of the sources whose rows have changed after events had been joined with them. Format 2 has kept those
     * results, as the command {@code accept} does. A mirror would otherwise recalculate them at its first run.
     */
    Set<String> withAcceptedEdits() {
        return withAcceptedEdits;
    }

    /** Returns the keys of the sources whose stored fingerprints cannot be compared with the present ones. */
    Set<String> withOtherFingerprints() {
        return withOtherFingerprints;
    }
}
