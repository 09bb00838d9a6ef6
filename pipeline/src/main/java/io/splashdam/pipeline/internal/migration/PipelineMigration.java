package io.splashdam.pipeline.internal.migration;

import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.pause.SkipLog;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates a pipeline of format 2, whose records are in {@code ID-connect-offsets} and {@code ID-splashdam-provenance}. These topics
 * keep their content, so a repetition after a crash has the same input. Used by one thread.
 *
 * <pre>
 *   checks ─► format 4 in the former topics ─► applications ─► offsets of sources ─► all other records, in one commit
 *             (the earlier version refuses)                                          (the migration is no longer due)
 * </pre>
 */
public final class PipelineMigration {
    private static final Logger log = LoggerFactory.getLogger(PipelineMigration.class);

    private static final String OFFSETS = "-connect-offsets";
    private static final String PROVENANCE = "-splashdam-provenance";
    private static final int PROGRESS_PARTITION = 0;
    private static final int GENERAL_PARTITION = 1;

    /** A table has an offset for each row. */
    private static final int OFFSETS_PER_COMMIT = 5_000;

    /** Exceeds the default {@code session.timeout.ms}, for which a killed instance still counts as running. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final LogClient logClient;
    private final PipelineDefinition definition;
    private final String id;
    private final PipelineRecords records;

    private PipelineMigration(LogClient logClient, PipelineDefinition definition) {
        this.logClient = logClient;
        this.definition = definition;
        this.id = definition.id();
        this.records = new PipelineRecords(logClient, id);
    }

    /** Migrates the pipeline of an instance, unless it has the present format. It precedes each use of its records. */
    public static void runIfDue(PipelineInstance instance) {
        LogClient logClient = instance.logClient();
        logClient.retain();
        try (logClient) {
            var migration = new PipelineMigration(logClient, instance.definition());
            if (migration.isDue()) {
                migration.run();
            }
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    /** Returns true if a pipeline has an earlier format. Changes nothing. */
    public static boolean isDue(LogClient logClient, PipelineDefinition definition) {
        return new PipelineMigration(logClient, definition).isDue();
    }

    private boolean isDue() {
        Set<String> topics = logClient.topics();
        if (!topics.contains(id + PROVENANCE) && !topics.contains(id + OFFSETS)) {
            return false;
        }
        boolean isDone = topics.contains(records.topic())
                && !CompactedTopic.read(logClient, records.topic(), GENERAL_PARTITION)
                        .isEmpty();
        return !isDone && !formerTopics().isEmpty();
    }

    /** The topic of a worker of Kafka Connect can have the same name. Its keys are JSON. */
    private List<String> formerTopics() {
        return List.of(id + PROVENANCE, id + OFFSETS).stream()
                .filter(logClient.topics()::contains)
                .filter(topic -> CompactedTopic.read(logClient, topic, 0).keySet().stream()
                        .noneMatch(key -> key.startsWith("[") || key.startsWith("{")))
                .toList();
    }

    private void run() {
        Request request = Request.of(logClient, definition, TIMEOUT, log::info);
        List<StoredApplication> applications = request.graph().parts(Part::isApplication).stream()
                .map(part -> new StoredApplication(logClient, part.id()))
                .toList();
        formerTopics().forEach(this::checkFormat);
        try (Stopped stopped = new Stopped(request, request.graph().parts())) {
            stopped.awaitWhile(this::isDue);
            if (!isDue()) {
                return;
            }
            applications.forEach(StoredApplication::expectMigratable);
            new StoredApplication(logClient, id).migrateOnce(this::isDue, transaction -> {
                // An open transaction of a killed source would hide the offsets that other sources have committed.
                stopped.fence();
                formerTopics().forEach(topic -> CompactedTopic.write(transaction, topic, 0, Map.of()));
                transaction.commit();
                applications.forEach(StoredApplication::migrate);
                copyRecords(request, transaction);
            });
        }
    }

    /** Format 3 has only existed between two releases. Format 4 is the mark of an interrupted migration. */
    private void checkFormat(String topic) {
        String version = CompactedTopic.read(logClient, topic, 0).get(FormatVersion.KEY);
        FormatVersion.APPLICATION.check("Topic " + topic, version, PipelineMigration::conflict);
        if ("3".equals(version)) {
            throw conflict("Topic " + topic + " has format version 3, which no release of Splashdam reads:"
                    + " use the build that wrote it, or another id for the pipeline");
        }
    }

    private static PipelineException conflict(String message) {
        return new PipelineException(Reason.CONFLICT, message);
    }

    private void copyRecords(Request request, OutputTransaction transaction) {
        var provenance = new FormerProvenance(read(id + PROVENANCE));
        var sources = new FormerSources(request, read(id + OFFSETS), provenance);
        Map<String, String> general = new HashMap<>(sources.generalRecords());
        general.putAll(provenance.records(
                new SkipLog(logClient, records), sources.withOtherFingerprints(), sources.withAcceptedEdits()));
        general.putAll(FormerReturns.records(read(new StoredApplication(logClient, id).stateTopic())));
        general.putAll(FormerInputs.records(request));
        // A backup from before the migration has this topic too. It gets the same id, and still owns the targets.
        String logId = logClient.topicId(formerTopics().getFirst());
        if (!logId.isEmpty()) {
            general.put("log-id/" + logId, Json.of(Map.of("timeMs", System.currentTimeMillis())));
        }

        records.create();
        Map<String, String> batch = new HashMap<>();
        sources.progressRecords().forEach((key, value) -> {
            batch.put(key, value);
            if (batch.size() >= OFFSETS_PER_COMMIT) {
                commit(PROGRESS_PARTITION, batch, transaction);
                batch.clear();
            }
        });
        commit(PROGRESS_PARTITION, batch, transaction);
        commit(GENERAL_PARTITION, general, transaction);
        log.warn(
                "Pipeline {} has been migrated to format {}, which earlier versions of Splashdam refuse."
                        + " If you have also edited its topologies, use {}",
                id,
                CompactedTopic.FORMAT,
                PipelineRemedies.RECALCULATE_ALL);
    }

    /** Returns no entries if the topic does not exist, or belongs to a worker of Kafka Connect. */
    private Map<String, String> read(String topic) {
        boolean isOwn = topic.endsWith(OFFSETS)
                ? formerTopics().contains(topic)
                : logClient.topics().contains(topic);
        return isOwn ? CompactedTopic.read(logClient, topic) : Map.of();
    }

    private void commit(int partition, Map<String, String> values, OutputTransaction transaction) {
        CompactedTopic.write(transaction, records.topic(), partition, values);
        transaction.commit();
    }
}
