package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.runtime.InputKinds;
import io.splashdam.pipeline.internal.task.SourceOffsets.Committed;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says how a pipeline differs from what its results come from, at the time when {@link ReviewReader} has read the log. Immutable.
 *
 * @param graph the parts, whose inputs include the existing topics that their patterns select
 * @param parts by the {@link Part#key}, like the other maps
 * @param stored the entries that earlier starts have stored
 * @param entries the entries as a start would record them, including those of the parts that have been removed
 */
record Review(
        PartGraph graph,
        InputKinds inputKinds,
        Map<String, PartReview> parts,
        Map<String, Provenance> stored,
        Map<String, Provenance> entries) {
    Review {
        parts = Map.copyOf(parts);
        stored = Collections.unmodifiableMap(new TreeMap<>(stored));
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    Review withEntries(Map<String, Provenance> others) {
        return new Review(graph, inputKinds, parts, stored, others);
    }

    /** Returns a copy in which some parts cannot continue. */
    Review withConflict(List<Part> blocked, String text) {
        Map<String, PartReview> changed = new HashMap<>(parts);
        blocked.forEach(part -> changed.put(part.key(), of(part).with(new Reason(Cause.CONFLICT, text))));
        return new Review(graph, inputKinds, changed, stored, entries);
    }

    private PartReview of(Part part) {
        return Objects.requireNonNull(parts.get(part.key()));
    }

    String fingerprint(Part part) {
        return of(part).fingerprint();
    }

    boolean hasProgress(Part part) {
        return of(part).hasProgress();
    }

    boolean isTargetRemoved(Part part) {
        return of(part).isTargetRemoved();
    }

    Committed committed(Part source) {
        return Objects.requireNonNull(of(source).source()).committed();
    }

    /** Returns nothing if the source cannot read its input again. */
    Optional<InputReview> input(Part source) {
        return Optional.ofNullable(of(source).source()).map(PartReview.Source::input);
    }

    boolean wouldRepeatItself(Part part) {
        PartReview.Source source = of(part).source();
        return source != null && source.wouldRepeatItself();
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
                .filter(each -> !parts.containsKey(each.getKey()))
                .map(each -> new RemovedPart(each.getKey(), each.getValue()))
                .toList();
    }

    List<RemovedPart> removed(Part.Kind kind) {
        return removed().stream().filter(part -> part.is(kind)).toList();
    }

    List<Reason> reasons(Part part) {
        return Stream.concat(of(part).found().stream(), entry(part).reasons().stream())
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

    /** Adds what a start has to store. A sink that has changed may have another target, which it must not replace. */
    Metadata addChangedEntries(Metadata changes) {
        Map<String, Provenance> changed = new TreeMap<>(entries);
        changed.entrySet().removeAll(stored.entrySet());
        changed.forEach((key, entry) -> changes.put(Provenance.TYPE, key, entry));
        graph.parts().stream()
                .filter(part -> of(part).due() != null && !isReplacing(part))
                .forEach(part -> changes.delete(TargetReplacement.TYPE, part.key()));
        return changes;
    }

    /** Returns true if a recalculation has left it to this version of a sink to replace its target. */
    boolean isReplacing(Part sink) {
        return new TargetReplacement.Due(fingerprint(sink)).equals(of(sink).due());
    }

    /** Returns true if a recalculation has deleted results, and the targets of the sinks do not have the new ones yet. */
    boolean isRecalculating() {
        return has(cause -> cause == Cause.UNFINISHED) || graph.parts().stream().anyMatch(this::isReplacing);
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
                .filter(part -> inputKinds.rows().contains(topicOf(part)) && inputKinds.isLookedUp(topicOf(part)))
                .collect(Collectors.toMap(Part::id, part -> {
                    String text = "its new and changed rows apply from now on; to apply them to all events, use "
                            + PipelineRemedies.reread(part.id()) + noteOnChangedCode();
                    return difference(part, new Reason(Cause.CHANGED, text));
                }));
    }

    /** Returns what follows the advice to recalculate for another reason. It is empty unless some results come from earlier code. */
    String noteOnChangedCode() {
        String changed = graph.applications().stream()
                .filter(part -> entry(part).has(Cause.CHANGED) || entry(part).has(Cause.ACCEPTED))
                .map(Part::toString)
                .collect(Collectors.joining(" and "));
        return changed.isEmpty()
                ? ""
                : ". The code or settings of " + changed
                        + " have changed too, and a recalculation would apply the present version to all earlier input";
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

    /** Returns the topics of the mirrors that events look up. */
    List<String> mirroredTables() {
        return graph.parts().stream()
                .filter(this::isMirror)
                .map(Review::topicOf)
                .filter(inputKinds.rows()::contains)
                .toList();
    }

    /** A sink that has yet to replace its target has no offsets, but the target has its old results. */
    boolean hasResults(Part part) {
        return hasProgress(part) || of(part).due() != null;
    }

    /** Returns what a sink needs to know to replace its target. */
    Replacement.Request replacementOf(Part sink) {
        var connector = (ConnectorDefinition) sink;
        List<String> formerIds = removed(Part.Kind.SINK).stream()
                .map(part -> part.group(graph.id()))
                .toList();
        Map<String, FieldType> types = new LinkedHashMap<>();
        for (String topic : connector.topics()) {
            types.putAll(graph.formatsOf(topic)
                    .valueTypes(connector.settings().valueClass())
                    .columns());
        }
        return new Replacement.Request(sink.group(graph.id()), formerIds, connector.topics(), types);
    }

    private static String topicOf(Part source) {
        return ((ConnectorDefinition) source).topic();
    }
}
