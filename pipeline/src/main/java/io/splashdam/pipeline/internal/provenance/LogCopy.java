package io.splashdam.pipeline.internal.provenance;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.Connector;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a copy of a log, or a restored backup, from acting for the original until the user says so
 * (docs/internals/design/connectors.md). Thread-safe.
 *
 * <p>A table or a folder records which copy has written it, so a copy with targets of its own just runs. Other connectors record
 * nothing, so the {@link Place} lists their systems, and a copy waits for the answer before it acts on one of them.
 */
public record LogCopy(PipelineRecords records, PartGraph graph) {
    /** Returns the refusal of a start, if a target belongs to another log or the user has yet to answer. Changes nothing. */
    public Optional<PipelineException> refusal() {
        TargetOwner owner = new TargetOwner(records);
        List<Part> waiting = waitingParts();
        Map<String, SinkConnector> ofOriginal = targetsOfOriginal(owner);
        Map<String, SinkConnector> others = new TreeMap<>(graph.sinks());
        others.keySet().removeAll(ofOriginal.keySet());
        return owner.refusal(others)
                .or(() -> waiting.isEmpty() && ofOriginal.isEmpty()
                        ? Optional.empty()
                        : Optional.of(question(records.pipelineId(), ofOriginal, waiting)));
    }

    /** Throws the {@link #refusal}, if there is one. */
    public void expectPermitted() {
        Optional<PipelineException> refusal = refusal();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /** Records the present place of the log, and the systems on which a start acts. */
    public void recordPlace() {
        record(present()
                .actingOn(graph.parts(LogCopy::hasUnrecordedEffects).stream()
                        .map(LogCopy::systemOf)
                        .collect(Collectors.toSet())));
    }

    /** Records that this log has replaced its original, so that no part waits any longer. */
    public void recordAccepted() {
        record(present().accepted());
    }

    private void record(Place place) {
        records.put(Place.TYPE, RecordType.SINGLE, place);
    }

    /** Lets this copy continue in the place of the original. Returns what has waited for that. */
    public List<Difference> accept() {
        TargetOwner owner = new TargetOwner(records);
        Map<String, SinkConnector> targets = targetsOfOriginal(owner);
        List<String> parts = Stream.concat(
                        waitingParts().stream().map(Part::toString),
                        targets.keySet().stream().map("sink."::concat))
                .toList();
        if (!parts.isEmpty()) {
            owner.takeOverAll(targets);
            recordAccepted();
        }
        return parts.stream()
                .map(part -> new Difference(
                        part, Difference.Kind.BLOCKED, "it continues from this copy of the log", List.of()))
                .toList();
    }

    private Place present() {
        return Place.of(records.logClient(), records.get(Place.TYPE, RecordType.SINGLE));
    }

    private Map<String, SinkConnector> targetsOfOriginal(TargetOwner owner) {
        Map<String, SinkConnector> sinks = new TreeMap<>(graph.sinks());
        sinks.values().removeIf(sink -> !owner.isOfOriginal(sink));
        return sinks;
    }

    private List<Part> waitingParts() {
        Set<String> waiting = present().waiting();
        return graph.parts(part -> hasUnrecordedEffects(part) && waiting.contains(systemOf(part)));
    }

    /** A plugin is known only by its name. */
    private static String systemOf(Part part) {
        Connector connector = part.isSink() ? part.sink() : part.source();
        return connector == null ? part.toString() : connector.system();
    }

    /** The effects of a plugin are unknown. Debezium, for example, lets its database discard the changes that it has read. */
    private static boolean hasUnrecordedEffects(Part part) {
        if (part.isSink()) {
            return !(part.sink() instanceof ReplacingSinkConnector);
        }
        SourceConnector source = part.source();
        return part.isSource() && (source == null || source.traits().contains(SourceConnector.Trait.CONSUMES_ORIGIN));
    }

    static PipelineException question(String pipelineId, Map<String, SinkConnector> targets, List<Part> waiting) {
        StringBuilder text = new StringBuilder(
                "the log of pipeline " + pipelineId + " has been copied, restored, or moved to another disk.\n");
        targets.forEach(
                (name, sink) -> text.append("The original has written " + sink.system() + " (sink." + name + ").\n"));
        if (!waiting.isEmpty()) {
            text.append(waiting.stream().map(Part::toString).collect(Collectors.joining(" and ")))
                    .append(" would act as in the original, and could repeat what that has done since the copy.\n");
        }
        text.append("If this copy replaces the original, stop that for good, and use " + PipelineRemedies.ACCEPT
                + ", which lets it continue. ");
        text.append("To try something out, first give the connectors targets and inputs of their own");
        return new PipelineException(PipelineException.Reason.CONFLICT, text.toString());
    }
}
