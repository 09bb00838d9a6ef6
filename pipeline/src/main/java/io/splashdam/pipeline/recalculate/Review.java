package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.FieldType;
import io.splashdam.pipeline.InputReview;
import io.splashdam.pipeline.Replacement;
import io.splashdam.pipeline.SinkConnector;
import io.splashdam.pipeline.SourceConnector;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.TopicDefinition;
import io.splashdam.pipeline.provenance.Cause;
import io.splashdam.pipeline.provenance.Provenance;
import io.splashdam.pipeline.provenance.ProvenanceLog;
import io.splashdam.pipeline.provenance.Reason;
import io.splashdam.pipeline.reset.Cluster;
import io.splashdam.pipeline.reset.Request;
import io.splashdam.pipeline.reset.StageKind;
import io.splashdam.pipeline.task.SourceOffsets;
import io.splashdam.pipeline.task.SourceOffsets.Committed;
import io.splashdam.state.remedy.Remedy;
import io.splashdam.streams.engine.topology.Reachable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a pipeline with what its results come from. It reads the log and asks the sources, and changes nothing. Used by one
 * thread.
 */
final class Review {
    private static final Logger log = LoggerFactory.getLogger(Review.class);

    final Request request;
    final List<Part> parts;
    final ProvenanceLog provenanceLog;

    private final Cluster cluster;
    private final ProvenanceLog.Entries stored;
    private final Map<String, Committed> committed;

    /** The entries as a start would record them, including those of the parts that have been removed. */
    private final Map<String, Provenance> entries;

    /** The reasons that are not stored, because each start finds them again. */
    private final Map<Part, List<Reason>> found = new HashMap<>();

    private final Map<Part, InputReview> inputs = new HashMap<>();
    private final Map<Part, Boolean> progress = new HashMap<>();

    Review(Request request, Fingerprints fingerprints) {
        this.request = request;
        this.cluster = request.cluster();
        this.parts = Part.of(request, fingerprints);
        this.provenanceLog = new ProvenanceLog(cluster.logClient(), request.pipelineId());
        this.stored = provenanceLog.read();
        this.entries = new TreeMap<>(stored.parts());
        this.committed = SourceOffsets.committed(cluster.logClient(), request.pipelineId(), topicsBySource());
        parts.forEach(this::compareVersion);
        stored.parts().forEach(this::findFormerOutputs);
        parts.forEach(this::reviewInput);
    }

    private Map<String, String> topicsBySource() {
        return parts.stream()
                .flatMap(part -> Stream.ofNullable(part.connector()))
                .filter(ConnectorDefinition::isSource)
                .collect(Collectors.toMap(ConnectorDefinition::name, ConnectorDefinition::topic));
    }

    private void compareVersion(Part part) {
        Provenance before = stored.parts().get(part.key());
        if (before == null) {
            // A part with progress and without an entry is from an earlier version of Splashdam.
            entries.put(part.key(), Provenance.of(part.fingerprint(), part.writes()));
            if (!hasProgress(part)) {
                findExpiredInput(part);
                findUnknownWriters(part);
            }
            return;
        }
        entries.put(part.key(), before.withVersion(part.fingerprint(), part.writes()));
        boolean hasChanged = !before.fingerprint().equals(part.fingerprint())
                && !before.fingerprint().equals(Provenance.UNKNOWN)
                && !part.fingerprint().equals(Provenance.UNKNOWN);
        if (before.fingerprint().equals(Provenance.RESET)) {
            findExpiredInput(part);
        } else if (hasChanged && hasResults(part)) {
            add(part, part.application() != null ? "its code or settings have changed" : "its settings have changed");
        } else if (isTargetRemoved(part)) {
            add(part, Objects.requireNonNull(part.sink()).system() + " has been removed with its earlier results");
        }
    }

    /** Returns true if an unchanged sink would continue in the middle of its topics, although its target is gone. */
    boolean isTargetRemoved(Part part) {
        SinkConnector sink = part.sink();
        Provenance before = stored.parts().get(part.key());
        boolean isUnchanged = before != null && before.fingerprint().equals(part.fingerprint());
        return sink != null
                && isUnchanged
                && !isReplacing(part)
                && sink.isTargetRemoved(part.group(request.pipelineId()))
                && hasProgress(part);
    }

    /** A fresh run has all records of the topics that the pipeline writes itself. */
    private void findExpiredInput(Part part) {
        for (String topic : part.stage().reads()) {
            if (writersOf(topic).findAny().isPresent() && new History(cluster).hasExpired(topic)) {
                add(part, "it has started after records of topic " + topic + " had expired");
            }
        }
    }

    private void findUnknownWriters(Part part) {
        for (String topic : part.stage().writes()) {
            boolean isExplained = writersOf(topic).anyMatch(this::hasProgress)
                    || stored.parts().values().stream()
                            .anyMatch(entry -> entry.writes().contains(topic));
            if (!isExplained && cluster.logClient().hasRecords(topic)) {
                entries.put(part.key(), entry(part).withShared(topic));
            }
        }
    }

    /** What a part has written stays when the part is renamed, is removed, or writes elsewhere. Its successor has to remove it. */
    private void findFormerOutputs(String key, Provenance before) {
        Set<String> former = new TreeSet<>(before.writes());
        Optional<Part> present =
                parts.stream().filter(part -> part.key().equals(key)).findAny();
        present.ifPresent(part -> former.removeAll(part.writes()));
        for (String written : former) {
            if (Part.isTopic(written) && !cluster.logClient().hasRecords(written)) {
                continue;
            }
            for (Part successor : writersOf(written).toList()) {
                add(successor, key + " no longer writes " + Part.label(written) + ", but its results are still there");
                if (Part.kindOf(key) == StageKind.SOURCE || before.shared().contains(written)) {
                    entries.put(successor.key(), entry(successor).withShared(written));
                }
                if (present.isEmpty()) {
                    entries.put(key, retired(before));
                }
            }
        }
    }

    /** Returns the entry of a part that is not in the pipeline, and cannot continue with its results if it returns. */
    static Provenance retired(Provenance entry) {
        return Provenance.of(entry.fingerprint(), Set.of())
                .with(new Reason(Cause.CHANGED, "the pipeline has changed while this part was not in it"));
    }

    private void reviewInput(Part part) {
        SourceConnector source = part.source();
        if (source == null) {
            return;
        }
        try {
            source.review(committed(part).offsets()).ifPresent(input -> addFindings(part, source, input));
        } catch (IOException e) {
            // The source reports this when it is opened. Until then, its topic counts as the only copy.
            log.debug("The input of {} cannot be reviewed", part, e);
        }
    }

    private void addFindings(Part part, SourceConnector source, InputReview input) {
        inputs.put(part, input);
        input.edits().forEach(text -> addFound(part, Cause.CONFLICT, text));
        input.revisions().forEach(text -> addFound(part, Cause.NEWER_ROWS, text));
        if (!source.reportsRevisions() && committed(part).hasLaterRows()) {
            addFound(part, Cause.NEWER_ROWS, "it has read further rows after events had been joined");
        }
        String remedy = Remedy.recalculateAllowing(List.of(part.name())) + " removes them";
        input.losses()
                .forEach(text ->
                        addFound(part, Cause.KEPT, text + ", and the records that were read still count; " + remedy));
    }

    /** Adds the applications whose state does not fit, and the writers of topics that lack their declared partitions. */
    void addConflicts(Set<String> applicationIds) {
        parts.stream()
                .filter(part -> part.application() != null
                        && applicationIds.contains(part.stage().id()))
                .forEach(part -> addFound(part, Cause.CONFLICT, "its topology does not match its state"));
        for (TopicDefinition topic : definition().parts().topics()) {
            int count = cluster.logClient().partitionCount(topic.name());
            if (topic.partitions() > 0 && count > 0 && count != topic.partitions()) {
                String text =
                        "topic " + topic.name() + " has partitions=" + count + " instead of " + topic.partitions();
                writersOf(topic.name()).forEach(part -> addFound(part, Cause.CONFLICT, text));
            }
        }
    }

    void addConflict(Part part, String text) {
        addFound(part, Cause.CONFLICT, text);
    }

    private void add(Part part, String change) {
        entries.put(part.key(), entry(part).with(new Reason(Cause.CHANGED, change)));
    }

    private void addFound(Part part, Cause cause, String text) {
        found.computeIfAbsent(part, any -> new ArrayList<>()).add(new Reason(cause, text));
    }

    // ---------------------------------------------------------------- what has been found

    PipelineDefinition definition() {
        return Objects.requireNonNull(request.definition());
    }

    Provenance entry(Part part) {
        return Objects.requireNonNull(entries.get(part.key()));
    }

    /** Returns the entries of the parts that are no longer in the pipeline. */
    Map<String, Provenance> removed() {
        Map<String, Provenance> removed = new TreeMap<>(entries);
        parts.forEach(part -> removed.remove(part.key()));
        return removed;
    }

    List<Reason> reasons(Part part) {
        return Stream.concat(found.getOrDefault(part, List.of()).stream(), entry(part).reasons().stream())
                .filter(reason -> reason.cause() != Cause.ACCEPTED)
                .toList();
    }

    boolean has(Predicate<Cause> isWanted) {
        return parts.stream().anyMatch(part -> has(part, isWanted));
    }

    boolean has(Part part, Predicate<Cause> isWanted) {
        return reasons(part).stream().map(Reason::cause).anyMatch(isWanted);
    }

    List<Difference> differences(Predicate<Cause> isWanted) {
        return parts.stream()
                .flatMap(part -> reasons(part).stream()
                        .filter(reason -> isWanted.test(reason.cause()))
                        .map(reason -> difference(part, reason)))
                .toList();
    }

    /** Returns the changes that no earlier start has recorded. */
    List<Difference> newChanges() {
        return parts.stream()
                .flatMap(part -> entry(part).reasons().stream()
                        .filter(reason -> !stored.parts().containsKey(part.key())
                                || !stored.parts().get(part.key()).reasons().contains(reason))
                        .map(reason -> difference(part, reason)))
                .toList();
    }

    private Difference difference(Part part, Reason reason) {
        Set<Part> behind = Reachable.from(List.of(part), each -> parts.stream().filter(each::feeds));
        List<String> affected = parts.stream()
                .filter(each -> behind.contains(each) && !each.equals(part))
                .map(Part::name)
                .toList();
        return new Difference(part.name(), reason.cause().kind(), reason.text(), affected);
    }

    /** Returns what a start has to store. A sink that has changed may have another target, which it must not replace. */
    ProvenanceLog.Entries changedEntries() {
        Map<String, Provenance> changed = new TreeMap<>(entries);
        changed.entrySet()
                .removeIf(entry -> entry.getValue().equals(stored.parts().get(entry.getKey())));
        Map<String, String> dropped = parts.stream()
                .filter(part -> stored.replacing().containsKey(part.key()) && !isReplacing(part))
                .collect(Collectors.toMap(Part::key, part -> ""));
        return new ProvenanceLog.Entries(changed, dropped);
    }

    /** Returns true if a recalculation has left it to this version of a sink to replace its target. */
    boolean isReplacing(Part sink) {
        return sink.fingerprint().equals(stored.replacing().get(sink.key()));
    }

    /** Returns true if a recalculation has deleted results, and the targets of the sinks do not have the new ones yet. */
    boolean isRecalculating() {
        return has(cause -> cause == Cause.UNFINISHED) || parts.stream().anyMatch(this::isReplacing);
    }

    /** Returns nothing if the source cannot read its input again. */
    Optional<InputReview> input(Part source) {
        return Optional.ofNullable(inputs.get(source));
    }

    Committed committed(Part source) {
        return Objects.requireNonNull(committed.get(source.stage().id()));
    }

    Stream<Part> writersOf(String written) {
        return parts.stream().filter(part -> part.writes().contains(written));
    }

    /** Returns true if a part has committed any record since it has started from its beginning. */
    boolean hasProgress(Part part) {
        return progress.computeIfAbsent(part, any -> {
            if (part.source() != null) {
                return !committed(part).offsets().isEmpty();
            }
            if (part.kind() == StageKind.SOURCE) {
                return part.stage().writes().stream().anyMatch(cluster.logClient()::hasRecords);
            }
            return cluster.logClient().latestCommittedOffsets(part.group(request.pipelineId())).values().stream()
                    .anyMatch(offset -> offset > 0);
        });
    }

    /** A sink that has yet to replace its target has no offsets, but the target has its old results. */
    boolean hasResults(Part part) {
        return hasProgress(part) || stored.replacing().containsKey(part.key());
    }

    /** Returns what a sink needs to know to replace its target. */
    Replacement.Request replacementOf(Part sink) {
        ConnectorDefinition connector = Objects.requireNonNull(sink.connector());
        List<String> formerIds = removed().keySet().stream()
                .filter(key -> Part.kindOf(key) == StageKind.SINK)
                .map(key -> Part.groupOf(key, request.pipelineId()))
                .toList();
        Map<String, FieldType> types = new LinkedHashMap<>();
        for (String topic : connector.topics()) {
            types.putAll(definition()
                    .parts()
                    .writersOf(topic)
                    .valueTypes(connector.settings().valueClass())
                    .columns());
        }
        return new Replacement.Request(sink.group(request.pipelineId()), formerIds, connector.topics(), types);
    }
}
