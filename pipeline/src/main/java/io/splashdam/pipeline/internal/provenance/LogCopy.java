package io.splashdam.pipeline.internal.provenance;

import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps a copy of a log, or a restored backup, from acting for the original until the user says so (ADR 214). Thread-safe.
 *
 * <p>A table or a folder records which copy has written it, so a copy with targets of its own just runs. Other connectors record
 * nothing, so they wait for the answer whenever the log is at a new {@link Place}.
 */
public record LogCopy(PipelineRecords records, PartGraph graph) {
    /** Returns the refusal of a start, if a target belongs to another log or the user has yet to answer. Changes nothing. */
    public Optional<PipelineException> refusal() {
        TargetOwner owner = new TargetOwner(records);
        List<Part> waiting = waitingParts();
        Map<String, SinkConnector> ofCopies = targetsOfOtherCopies(owner);
        Map<String, SinkConnector> others = new TreeMap<>(graph.sinks());
        others.keySet().removeAll(ofCopies.keySet());
        return owner.refusal(others)
                .or(() -> waiting.isEmpty() && ofCopies.isEmpty()
                        ? Optional.empty()
                        : Optional.of(question(records.pipelineId(), ofCopies, waiting)));
    }

    /** Throws the {@link #refusal}, if there is one. */
    public void expectPermitted() {
        Optional<PipelineException> refusal = refusal();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /** Records the present place of the log, so that no part waits any longer. */
    public void recordPlace() {
        Optional<Place> recorded = recorded();
        Place present = Place.of(records.logClient(), recorded);
        if (!recorded.equals(Optional.of(present))) {
            records.put(Place.TYPE, RecordType.SINGLE, present);
        }
    }

    /** Lets this copy continue in the place of the others, which are refused from now on. Returns what has waited for that. */
    public List<Difference> accept() {
        TargetOwner owner = new TargetOwner(records);
        List<String> parts =
                new ArrayList<>(waitingParts().stream().map(Part::toString).toList());
        targetsOfOtherCopies(owner).forEach((name, sink) -> {
            try {
                owner.takeOver(sink);
                parts.add("sink." + name);
            } catch (IOException e) {
                throw new PipelineException(
                        PipelineException.Reason.CONFLICT,
                        "sink." + name + " cannot take " + sink.system() + " over: " + e.getMessage(),
                        e);
            }
        });
        if (!parts.isEmpty()) {
            recordPlace();
        }
        return parts.stream()
                .map(part -> new Difference(
                        part, Difference.Kind.BLOCKED, "it continues from this copy of the log", List.of()))
                .toList();
    }

    private Optional<Place> recorded() {
        return records.get(Place.TYPE, RecordType.SINGLE);
    }

    private Map<String, SinkConnector> targetsOfOtherCopies(TargetOwner owner) {
        Map<String, SinkConnector> sinks = new TreeMap<>(graph.sinks());
        sinks.values().removeIf(sink -> !owner.isOfOtherCopy(sink));
        return sinks;
    }

    private List<Part> waitingParts() {
        Optional<Place> recorded = recorded();
        boolean isNewPlace = recorded.isPresent()
                && !recorded.get()
                        .copy()
                        .equals(Place.of(records.logClient(), recorded).copy());
        return isNewPlace
                ? graph.parts().stream().filter(LogCopy::hasUnrecordedEffects).toList()
                : List.of();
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
                (name, sink) -> text.append("Another copy has written " + sink.system() + " (sink." + name + ").\n"));
        if (!waiting.isEmpty()) {
            text.append(waiting.stream().map(Part::toString).collect(Collectors.joining(" and ")))
                    .append(" would act as in the original, and could repeat what that has done since the copy.\n");
        }
        text.append(
                "If this copy replaces the original, use " + PipelineRemedies.ACCEPT + ", which lets it continue. ");
        text.append("To try something out, first give the connectors targets and inputs of their own");
        return new PipelineException(PipelineException.Reason.CONFLICT, text.toString());
    }
}
