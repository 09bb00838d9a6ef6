package io.splashdam.pipeline.internal.preview;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.move.Progress;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.recalculate.Chain;
import io.splashdam.pipeline.internal.recalculate.Commits;
import io.splashdam.pipeline.internal.recalculate.Fingerprints;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.runtime.BoundedReplay;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/** Runs the new code on an embedded broker of its own, which no client can reach. Used by one thread. */
final class Candidate implements AutoCloseable {
    /** A crash discards the log, and the live log has checked the sizes of the input. Compaction would only delay the replay. */
    private static final Map<String, String> BROKER_SETTINGS = Map.of(
            "durability",
            "os",
            "log.cleaner.enable",
            "false",
            "log.retention.ms",
            "-1",
            "message.max.bytes",
            String.valueOf(16 << 20),
            "console.listener",
            "off");

    private static final long PROGRESS_INTERVAL_NS = 1_000_000_000;

    private final PreviewDirectory directory;
    private final PreviewPlan plan;
    private final Cut cut;
    private final Watch watch;
    private final Path drafts;
    private final PipelineDefinition definition;
    private final Splashdam broker;
    private final LogClient local;
    private final boolean continues;

    /** Says what the log has been calculated from. It is empty if no later preview may continue the log. */
    private final String origin;

    /** The stream threads add to it. */
    private final Set<String> notes = new ConcurrentSkipListSet<>();

    /** True if a later preview can continue the log. */
    private boolean isPrepared;

    private long reportedNs = System.nanoTime();

    /** Opens the log of an earlier preview if this one can continue it, and otherwise an empty log. */
    Candidate(PreviewDirectory directory, PreviewPlan plan, Cut cut, LogClient live, Watch watch, boolean startsAgain)
            throws IOException {
        this.directory = directory;
        this.plan = plan;
        this.cut = cut;
        this.watch = watch;
        this.drafts = directory.replay().resolve("drafts");
        this.definition = CandidateDefinition.of(plan, live, directory.replay().resolve("streams"), drafts);
        this.origin = origin(plan, cut, live);
        Map<String, String> settings = new HashMap<>(BROKER_SETTINGS);
        if (LogCopier.hasSchemasInLog(plan, live)) {
            settings.put("schemas.listener", "127.0.0.1:0");
        }
        boolean isSame = directory.takeOrigin().equals(origin) && !origin.isEmpty() && !startsAgain;
        Splashdam earlier = isSame ? openUnlessAhead(settings) : null;
        if (earlier == null) {
            directory.empty();
        }
        this.continues = earlier != null;
        this.broker = earlier != null ? earlier : Splashdam.open(directory.replay(), settings);
        this.local = Embedded.on(broker).unwrap(LogClient.class);
    }

    private static String origin(PreviewPlan plan, Cut cut, LogClient live) {
        var fingerprints = new Fingerprints(plan.definition());
        List<String> lines = new ArrayList<>(List.of("log " + live.logId()));
        for (Part part : plan.definition().graph().parts(part -> !part.isSink())) {
            if (fingerprints.of(part).equals(Provenance.UNKNOWN)) {
                return "";
            }
            lines.add(part.key() + " " + fingerprints.of(part));
        }
        lines.add("settings " + hashOfSettings(plan.definition()));
        for (String topic : plan.inputs()) {
            List<Long> start = new InputTopic(new Cluster(live), plan.graph().id(), topic).historyStart();
            lines.add("input " + topic + " " + live.topicId(topic) + " " + live.partitionCount(topic) + " " + start);
        }
        lines.add("results " + plan.resultNames());
        if (LogCopier.hasSchemasInLog(plan, live)) {
            // Further input may have schemas that the copy of the registry lacks.
            lines.add("schemas " + Chain.ends(live, ClusterImage.SCHEMAS_TOPIC));
        }
        if (cut.closesWindows()) {
            lines.add("closed " + cut.inputs());
        }
        return String.join("\n", lines) + "\n";
    }

    /** Covers the settings that fingerprints leave out, such as the skips and the wait for late records. They may contain passwords. */
    private static UUID hashOfSettings(PipelineDefinition definition) {
        List<String> texts =
                new ArrayList<>(List.of("skip=" + definition.settings().skip()));
        for (PipelineApplication each : definition.graph().applications()) {
            new TreeMap<>(each.config().originals()).forEach((key, value) -> {
                if (value instanceof String || value instanceof Number || value instanceof Boolean) {
                    texts.add(each.name() + "." + key + "=" + value);
                }
            });
        }
        return UUID.nameUUIDFromBytes(texts.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The live version goes back in a rollback and in a recalculation. */
    private @Nullable Splashdam openUnlessAhead(Map<String, String> settings) throws IOException {
        Splashdam opened = Splashdam.open(directory.replay(), settings);
        LogClient log = Embedded.on(opened).unwrap(LogClient.class);
        boolean isAhead = cut.inputs().entrySet().stream()
                .anyMatch(input -> Chain.partitions(log, input.getKey())
                        .anyMatch(partition ->
                                log.endOffset(partition) > input.getValue().get(partition.partition())));
        if (isAhead) {
            opened.close();
        }
        return isAhead ? null : opened;
    }

    /** Returns true if this preview only catches up. */
    boolean continues() {
        return continues;
    }

    LogClient log() {
        return local;
    }

    /** Returns the settings of the registry and of the drafts, which together have the schemas of both versions. */
    Map<String, ?> registrySettings() {
        Map<String, ?> ofRegistry = definition.graph().applications().stream()
                .<Map<String, ?>>map(each -> each.config().originals())
                .filter(settings -> settings.containsKey(RegistryClient.URL))
                .findFirst()
                .orElseGet(Objects.requireNonNull(local.host())::registrySettings);
        Map<String, Object> all = new HashMap<>(ofRegistry);
        all.put(RegistryClient.DRAFTS, drafts.toString());
        return all;
    }

    void copyInput(LogClient live) {
        var copier = new LogCopier(plan, cut, live, local, watch);
        if (!continues) {
            copier.begin(definition);
        }
        isPrepared = true;
        copier.catchUp();
    }

    /** Processes the input up to the cut, and returns what the applications have done. */
    PipelineSummary replay() throws InterruptedException {
        Progress progress = watch.begin(continues ? "catching up" : "replaying");
        try (var instance = new PipelineInstance(definition, local, watch.signals())) {
            var replay = new BoundedReplay(instance, Set.copyOf(plan.applicationIds()), cut.inputs(), Map.of());
            instance.apps().forEach(app -> app.repeatClock(cut.clocks().getOrDefault(app.id(), Map.of())));
            if (!cut.closesWindows()) {
                instance.apps().forEach(app -> app.limitTimes(cut.times(), timeMs -> noteUnpaired(app.id(), timeMs)));
            }
            replay.processAlone(cut.closesWindows(), () -> report(progress));
            PipelineSummary summary = instance.summary();
            if (continues && summary.applications().stream().anyMatch(each -> each.saved() + each.dropped() > 0)) {
                // A later preview would report the same differences without their cause.
                isPrepared = false;
                notes.add("some records may be late only because an earlier preview has closed their windows;"
                        + " repeat the preview, which then replays all input");
            }
            return summary;
        } catch (PipelineException e) {
            if (e.reason() != PipelineException.Reason.FAILED) {
                throw e;
            }
            throw new PipelineException(e.reason(), "the candidate has failed: " + e.getMessage(), e.getCause());
        }
    }

    private void noteUnpaired(String applicationId, long timeMs) {
        notes.add("application " + applicationId + " has windows or timers that the live version lacks. They stop at "
                + Instant.ofEpochMilli(timeMs)
                + ", where the furthest live ones are, so results around that time may differ for this reason alone");
    }

    /** Returns what the {@link #replay} has to add to the report. */
    Set<String> notes() {
        return notes;
    }

    private void report(Progress progress) {
        if (System.nanoTime() - reportedNs >= PROGRESS_INTERVAL_NS) {
            reportedNs = System.nanoTime();
            Map<TopicPartition, Long> offsets =
                    Commits.read(local, plan.applicationIds()).greatest();
            offsets.keySet().removeIf(partition -> !plan.inputs().contains(partition.topic()));
            long total = cut.inputs().entrySet().stream()
                    .filter(input -> Chain.has(offsets, input.getKey()))
                    .mapToLong(input -> Results.sum(input.getValue()))
                    .sum();
            progress.onReached(Results.sum(offsets.values()), total, "records");
        }
    }

    /** Closes the log. A later preview continues it, also if this one has been stopped or has failed at a record. */
    @Override
    public void close() throws IOException {
        broker.close();
        if (isPrepared) {
            directory.keep(origin);
        }
    }
}
