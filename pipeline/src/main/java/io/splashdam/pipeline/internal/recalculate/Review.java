package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.RepeatingSource;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reread.Origin;
import io.splashdam.pipeline.internal.reread.OriginComparison;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.runtime.InputKinds;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.pipeline.internal.task.SourceOffsets.Committed;
import io.splashdam.pipeline.internal.task.TopicHistory;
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
import java.util.function.BiPredicate;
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

    /** The parts of the request. Its sources can read what they have written earlier. */
    final PartGraph graph;

    final PipelineRecords records;
    final InputKinds inputKinds;

    private final Cluster cluster;
    private final Map<String, String> fingerprints;
    private final Map<String, Provenance> stored;
    private final Map<String, TargetReplacement.Due> replacing;
    private final Map<String, Committed> committed;

    /** The entries as a start would record them, including those of the parts that have been removed. */
    private final Map<String, Provenance> entries;

    /** The reasons that are not stored, because each start finds them again. */
    private final Map<Part, List<Reason>> found = new HashMap<>();

    private final Map<Part, InputReview> inputs = new HashMap<>();
    private final Map<Part, OriginComparison> comparisons = new HashMap<>();
    private final Map<Part, Boolean> progress = new HashMap<>();

    Review(Request request, Fingerprints fingerprints) {
        this.request = request;
        this.cluster = request.cluster();
        this.graph = request.graph();
        this.fingerprints = request.graph().parts().stream().collect(Collectors.toMap(Part::key, fingerprints::of));
        this.records = new PipelineRecords(cluster.logClient(), request.pipelineId());
        Metadata metadata = records.read();
        this.stored = new TreeMap<>(metadata.all(Provenance.TYPE));
        this.replacing = metadata.all(TargetReplacement.TYPE);
        this.entries = new TreeMap<>(stored);
        this.inputKinds = new InputKinds(definition().graph());
        this.committed = SourceOffsets.committed(cluster.logClient(), metadata, topicsBySource());
        graph.parts().forEach(this::reviewInput);
        new Versions(this, stored, entries).compare();
    }

    private Review(Review other) {
        this.request = other.request;
        this.cluster = other.cluster;
        this.graph = other.graph;
        this.fingerprints = other.fingerprints;
        this.records = other.records;
        this.stored = other.stored;
        this.replacing = other.replacing;
        this.entries = other.entries;
        this.inputKinds = other.inputKinds;
        this.committed = other.committed;
        inputs.putAll(other.inputs);
        progress.putAll(other.progress);
        other.found.forEach((part, reasons) -> found.put(part, new ArrayList<>(reasons)));
    }

    private Map<String, String> topicsBySource() {
        return graph.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .collect(Collectors.toMap(ConnectorDefinition::name, ConnectorDefinition::topic));
    }

    /** Returns true if an unchanged sink would continue in the middle of its topics, although its target is gone. */
    boolean isTargetRemoved(Part part) {
        Provenance before = stored.get(part.key());
        boolean isUnchanged = before != null && before.fingerprint().equals(fingerprint(part));
        return part.sink() instanceof ReplacingSinkConnector sink
                && isUnchanged
                && !isReplacing(part)
                && sink.isTargetRemoved(part.group(request.pipelineId()))
                && hasProgress(part);
    }

    private void reviewInput(Part part) {
        SourceConnector source = part.source();
        if (source == null) {
            return;
        }
        if (wouldRepeatItself(part)) {
            addFound(
                    part,
                    Cause.CONFLICT,
                    "its topic has been deleted or renamed, so the applications would count its input a second time");
        }
        try {
            if (source instanceof RepeatingSource repeating) {
                repeating.repeats(committed(part).offsets()).ifPresent(text -> addFound(part, Cause.KEPT, text));
            }
            if (source instanceof RereadableSourceConnector rereadable) {
                addFindings(
                        part,
                        rereadable.review(originOf(part).context(committed(part).offsets())));
            }
        } catch (IOException e) {
            // The source reports this when it is opened. Until then, its topic counts as the only copy.
            log.debug("The input of {} cannot be reviewed", part, e);
        }
    }

    /** Returns true if a source would deliver events again whose results an application still has. */
    boolean wouldRepeatItself(Part source) {
        return source.source() != null
                && committed(source).hasLostTopic()
                && !definition().graph().isOnlyTable(((ConnectorDefinition) source).topic())
                && stored.values().stream().noneMatch(entry -> entry.has(Cause.UNFINISHED))
                && graph.downstream(source).stream()
                        .filter(Part::isApplication)
                        .anyMatch(each ->
                                hasProgress(each) || each.outputs().stream().anyMatch(cluster.logClient()::hasRecords));
    }

    private void addFindings(Part part, InputReview input) throws IOException {
        inputs.put(part, input);
        input.edits().forEach(text -> addFound(part, Cause.CONFLICT, text));
        if (isMirror(part)) {
            new MirroredRows(this, part, input).changes().forEach(text -> addFound(part, Cause.NEWER_ROWS, text));
        }
    }

    /** Returns a copy with the applications whose state does not fit, and the writers of topics that lack their declared partitions. */
    Review withConflicts(Set<String> applicationIds) {
        Review copy = new Review(this);
        copy.addConflicts(applicationIds);
        return copy;
    }

    private void addConflicts(Set<String> applicationIds) {
        graph.parts(part -> part.isApplication() && applicationIds.contains(part.id()))
                .forEach(part -> addFound(part, Cause.CONFLICT, "its topology does not match its state"));
        for (TopicDefinition topic : graph.topics()) {
            wrongPartitions(topic.name())
                    .ifPresent(text ->
                            graph.writersOf(topic.name()).forEach(part -> addFound(part, Cause.CONFLICT, text)));
        }
    }

    void addConflict(Part part, String text) {
        addFound(part, Cause.CONFLICT, text);
    }

    /** Describes an existing topic that is declared with another number of partitions. */
    Optional<String> wrongPartitions(String name) {
        int count = cluster.logClient().partitionCount(name);
        return graph.topics().stream()
                .filter(topic -> topic.name().equals(name) && topic.partitions() > 0)
                .filter(topic -> count > 0 && count != topic.partitions())
                .map(topic -> "topic " + name + " has partitions=" + count + " instead of " + topic.partitions())
                .findAny();
    }

    private void addFound(Part part, Cause cause, String text) {
        found.computeIfAbsent(part, any -> new ArrayList<>()).add(new Reason(cause, text));
    }

    // ---------------------------------------------------------------- what has been found

    PipelineDefinition definition() {
        return Objects.requireNonNull(request.definition());
    }

    String fingerprint(Part part) {
        return Objects.requireNonNull(fingerprints.get(part.key()));
    }

    Provenance entry(Part part) {
        return Objects.requireNonNull(entries.get(part.key()));
    }

    /** Returns the entry that an earlier start has stored under a key. */
    Optional<Provenance> stored(String key) {
        return Optional.ofNullable(stored.get(key));
    }

    boolean hasStoredEntries() {
        return !stored.isEmpty();
    }

    /** Returns the parts that have an entry, but are no longer in the pipeline. */
    List<RemovedPart> removed() {
        return entries.entrySet().stream()
                .filter(each -> !fingerprints.containsKey(each.getKey()))
                .map(each -> new RemovedPart(each.getKey(), each.getValue()))
                .toList();
    }

    List<RemovedPart> removed(Part.Kind kind) {
        return removed().stream().filter(part -> part.is(kind)).toList();
    }

    List<Reason> reasons(Part part) {
        return Stream.concat(found.getOrDefault(part, List.of()).stream(), entry(part).reasons().stream())
                .filter(reason -> reason.cause() != Cause.ACCEPTED)
                .toList();
    }

    /** Returns true if a start has to be refused. */
    boolean isBlocked() {
        return has(cause -> cause.kind() == Difference.Kind.BLOCKED);
    }

    boolean has(Predicate<Cause> isWanted) {
        return graph.parts().stream().anyMatch(part -> has(part, isWanted));
    }

    boolean has(Part part, Predicate<Cause> isWanted) {
        return reasons(part).stream().map(Reason::cause).anyMatch(isWanted);
    }

    List<Difference> differences(Predicate<Cause> isWanted) {
        return differences((part, cause) -> isWanted.test(cause));
    }

    List<Difference> differences(BiPredicate<Part, Cause> isWanted) {
        return graph.parts().stream()
                .flatMap(part -> reasons(part).stream()
                        .filter(reason -> isWanted.test(part, reason.cause()))
                        .map(reason -> difference(part, reason)))
                .toList();
    }

    /** Returns the changes that no earlier start has recorded. */
    List<Difference> newChanges() {
        return graph.parts().stream()
                .flatMap(part -> entry(part).reasons().stream()
                        .filter(reason -> !isStored(part, reason))
                        .map(reason -> difference(part, reason)))
                .toList();
    }

    private boolean isStored(Part part, Reason reason) {
        Provenance before = stored.get(part.key());
        return before != null && before.reasons().contains(reason);
    }

    private Difference difference(Part part, Reason reason) {
        List<String> affected = graph.downstream(part).stream()
                .filter(each -> !each.equals(part))
                .map(Part::toString)
                .toList();
        boolean hasApplied = !reason.since().isEmpty() && isStored(part, reason);
        String text = reason.text() + (hasApplied ? "; the change took effect at " + reason.since() : "");
        return new Difference(part.toString(), reason.cause().kind(), text, affected);
    }

    /** Returns what a start has to store. It must be written while the log client of this review is open. */
    Metadata changedEntries() {
        return addChangedEntries(records.read());
    }

    /** Does the same with other metadata. A sink that has changed may have another target, which it must not replace. */
    Metadata addChangedEntries(Metadata changes) {
        Map<String, Provenance> changed = new TreeMap<>(entries);
        changed.entrySet().removeAll(stored.entrySet());
        changed.forEach((key, entry) -> changes.put(Provenance.TYPE, key, entry));
        graph.parts().stream()
                .filter(part -> replacing.containsKey(part.key()) && !isReplacing(part))
                .forEach(part -> changes.delete(TargetReplacement.TYPE, part.key()));
        return changes;
    }

    /** Returns true if a recalculation has left it to this version of a sink to replace its target. */
    boolean isReplacing(Part sink) {
        return new TargetReplacement.Due(fingerprint(sink)).equals(replacing.get(sink.key()));
    }

    /** Returns true if a recalculation has deleted results, and the targets of the sinks do not have the new ones yet. */
    boolean isRecalculating() {
        return has(cause -> cause == Cause.UNFINISHED) || graph.parts().stream().anyMatch(this::isReplacing);
    }

    /** Returns nothing if the source cannot read its input again. */
    Optional<InputReview> input(Part source) {
        return Optional.ofNullable(inputs.get(source));
    }

    /** Returns true if a topic has the only copy of what a removed source has read, and no part reads it. */
    boolean isAbandoned(String topic) {
        return removed().stream().anyMatch(part -> part.entry().shared().contains(topic))
                && graph.readersOf(topic).isEmpty();
    }

    /** Returns the sources that have stopped at an edit or at a deleted topic, and read their origins again only if the user names them. */
    List<Part> editedFeeds() {
        return graph.parts().stream()
                .filter(part -> !isMirror(part)
                        && (wouldRepeatItself(part)
                                || input(part)
                                        .filter(each -> !each.edits().isEmpty())
                                        .isPresent()))
                .toList();
    }

    /** Returns true if no start has recorded a part. */
    boolean isNew(Part part) {
        return !stored.containsKey(part.key());
    }

    /** Returns the sources whose next rows are normal updates of a table, with the line that says so. */
    Map<String, Difference> updatedLookups() {
        return graph.parts().stream()
                .filter(part -> input(part).isPresent() && !isMirror(part) && hasProgress(part))
                .filter(part -> inputKinds.rows().contains(topicOf(part).name()))
                .collect(Collectors.toMap(Part::id, part -> {
                    String text = "its new and changed rows apply from now on; to apply them to all events, use "
                            + PipelineRemedies.reread(part.id());
                    return difference(part, new Reason(Cause.CHANGED, text));
                }));
    }

    boolean isMirror(Part part) {
        return input(part)
                .filter(each -> each.kind() == InputReview.Kind.MIRROR)
                .isPresent();
    }

    /** Returns true if only applications and mirrors write a topic. */
    boolean canBeWrittenAgain(String topic) {
        return graph.isWrittenOnlyBy(topic, part -> part.isApplication() || isMirror(part));
    }

    /** Reads the origin and the topic of a source that has an {@link #input}. Only the first call takes long. */
    OriginComparison comparison(Part source) throws IOException {
        OriginComparison comparison = comparisons.get(source);
        if (comparison == null) {
            InputTopic topic = topicOf(source);
            comparison = OriginComparison.of(originOf(source), input(source).orElseThrow(), topic);
            comparisons.put(source, comparison);
        }
        return comparison;
    }

    /** Returns the topics of the mirrors that events look up. */
    List<String> mirroredTables() {
        return graph.parts().stream()
                .filter(this::isMirror)
                .map(part -> topicOf(part).name())
                .filter(inputKinds.rows()::contains)
                .toList();
    }

    Origin originOf(Part source) {
        ConnectorDefinition connector = (ConnectorDefinition) source;
        return new Origin(
                connector,
                definition().topicOf(connector, cluster.logClient()),
                new TopicHistory(cluster.logClient(), request.pipelineId(), connector.topic()));
    }

    InputTopic topicOf(Part source) {
        return topic(((ConnectorDefinition) source).topic());
    }

    InputTopic topic(String name) {
        return new InputTopic(cluster, request.pipelineId(), name);
    }

    Committed committed(Part source) {
        return Objects.requireNonNull(committed.get(source.id()));
    }

    /** Returns true if a part has committed any record since it has started from its beginning. */
    boolean hasProgress(Part part) {
        return progress.computeIfAbsent(part, any -> {
            if (part.source() != null) {
                return !committed(part).offsets().isEmpty();
            }
            if (part.isSource()) {
                return part.outputs().stream().anyMatch(cluster.logClient()::hasRecords);
            }
            return cluster.logClient().latestCommittedOffsets(part.group(request.pipelineId())).values().stream()
                    .anyMatch(offset -> offset > 0);
        });
    }

    /** A sink that has yet to replace its target has no offsets, but the target has its old results. */
    boolean hasResults(Part part) {
        return hasProgress(part) || replacing.containsKey(part.key());
    }

    /** Returns what a sink needs to know to replace its target. */
    Replacement.Request replacementOf(Part sink) {
        var connector = (ConnectorDefinition) sink;
        List<String> formerIds = removed(Part.Kind.SINK).stream()
                .map(part -> part.group(request.pipelineId()))
                .toList();
        Map<String, FieldType> types = new LinkedHashMap<>();
        for (String topic : connector.topics()) {
            types.putAll(graph.formatsOf(topic)
                    .valueTypes(connector.settings().valueClass())
                    .columns());
        }
        return new Replacement.Request(sink.group(request.pipelineId()), formerIds, connector.topics(), types);
    }
}
