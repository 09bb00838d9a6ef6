package io.splashdam.pipeline.internal.provenance;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.metadata.Arrival;
import io.splashdam.pipeline.internal.metadata.Departure;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.PreviewMark;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a pipeline from writing to the targets that the same pipeline has written from another log, or from another
 * copy of its log (docs/internals/design/connectors.md). Thread-safe.
 */
public record TargetOwner(PipelineRecords records) {
    private static final Logger log = LoggerFactory.getLogger(TargetOwner.class);

    /** Named by the proposed id. */
    private static final RecordType<Proposal> LOG_ID = RecordType.of("log-id", Proposal.class);

    /** The records that describe a log itself. A move does not copy them. */
    public static final List<RecordType<?>> TYPES_OF_LOG = List.of(LOG_ID, Place.TYPE, Arrival.TYPE, Departure.TYPE);

    /** The id of a copy begins with so many characters of the first log's id. Tables have room for 36. */
    private static final int SHARED_CHARACTERS = 36 - 1 - Place.COPY_CHARACTERS;

    /** Records when an instance has proposed an id for the log. */
    private record Proposal(long timeMs) {}

    /** Returns true if a target has results of another log. A target that is not available is checked when its sink opens. */
    public boolean isOfOtherLog(SinkConnector sink) {
        try {
            return hasOtherOwner(sink);
        } catch (IOException e) {
            log.debug("The owner of {} is unknown", sink.system(), e);
            return false;
        }
    }

    /** The target is asked first, because another instance may be creating the id of the log. */
    private boolean hasOtherOwner(SinkConnector sink) throws IOException {
        Optional<String> owner = ownerOf(sink);
        return owner.isPresent() && !owner.equals(logId());
    }

    private Optional<String> ownerOf(SinkConnector sink) throws IOException {
        return sink instanceof ReplacingSinkConnector owned ? owned.owner(records.pipelineId()) : Optional.empty();
    }

    /**
     * Returns true if this log is a copy that has not run yet, and its original has written a target. After a run, the offsets of the
     * two logs mean different records. Returns false if the target is not available.
     */
    boolean isOfOriginal(SinkConnector sink) {
        try {
            Optional<String> owner = ownerOf(sink);
            Metadata stored = records.read();
            Optional<String> original =
                    stored.get(Place.TYPE, RecordType.SINGLE).flatMap(place -> logId(stored, place));
            return owner.isPresent() && owner.equals(original) && !owner.equals(logId());
        } catch (IOException e) {
            log.debug("The owner of {} is unknown", sink.system(), e);
            return false;
        }
    }

    /**
     * Returns the refusal for those of the sinks, by their names, whose targets have results of another log. A log that the
     * pipeline has left, or has not completely moved to, is refused with any sinks.
     */
    public Optional<PipelineException> refusal(Map<String, SinkConnector> sinks) {
        return refusalAfterMove().or(() -> refusalOfTargets(sinks));
    }

    private Optional<PipelineException> refusalAfterMove() {
        Metadata stored = records.read();
        return Departure.in(stored)
                .map(departure -> departure.refusal(records.pipelineId()))
                .or(() -> Arrival.in(stored).flatMap(arrival -> arrival.refusal(records.pipelineId())))
                .or(() -> PreviewMark.refusal(stored, records.pipelineId()));
    }

    /** Returns the part of the {@link #refusal} that concerns the targets. */
    public Optional<PipelineException> refusalOfTargets(Map<String, SinkConnector> sinks) {
        Map<String, SinkConnector> refused = new TreeMap<>(sinks);
        refused.values().removeIf(sink -> !isOfOtherLog(sink));
        return refused.isEmpty() ? Optional.empty() : Optional.of(describe(refused));
    }

    /** Throws the {@link #refusal}, if there is one. */
    public void expectOwn(Map<String, SinkConnector> sinks) {
        Optional<PipelineException> refusal = refusal(sinks);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /** Records this log in the target of a sink that is about to open, or throws the refusal. */
    public void claim(String name, SinkConnector sink) throws IOException {
        if (hasOtherOwner(sink)) {
            throw describe(Map.of(name, sink));
        }
        takeOver(sink);
    }

    /** Records this log in a target, also if the target has results of another log. */
    public void takeOver(SinkConnector sink) throws IOException {
        if (sink instanceof ReplacingSinkConnector owned) {
            owned.setOwner(records.pipelineId(), createLogId());
        }
    }

    /** Records this log in all targets, by the names of their sinks. After a failure, each has its former owner again. */
    public void takeOverAll(Map<String, SinkConnector> sinks) {
        Map<ReplacingSinkConnector, String> former = new IdentityHashMap<>();
        sinks.forEach((name, sink) -> {
            try {
                Optional<String> owner = ownerOf(sink);
                takeOver(sink);
                owner.ifPresent(id -> former.put((ReplacingSinkConnector) sink, id));
            } catch (IOException e) {
                former.forEach((taken, id) -> giveBack(taken, id, e));
                throw new PipelineException(
                        PipelineException.Reason.CONFLICT,
                        "sink." + name + " cannot take " + sink.system() + " over: " + e.getMessage(),
                        e);
            }
        });
    }

    private void giveBack(ReplacingSinkConnector sink, String owner, IOException failure) {
        try {
            sink.setOwner(records.pipelineId(), owner);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Returns the random id of the pipeline's log, unless it has none yet. A copy of the log has another end. */
    public Optional<String> logId() {
        Metadata stored = records.read();
        return logId(stored, Place.of(records.logClient(), stored.get(Place.TYPE, RecordType.SINGLE)));
    }

    private static Optional<String> logId(Metadata stored, Place place) {
        String copy = place.copy();
        return stored.all(LOG_ID).keySet().stream()
                .findFirst()
                .map(id -> copy.isEmpty() ? id : id.substring(0, SHARED_CHARACTERS) + "." + copy);
    }

    /**
     * Returns the id of the log, and creates it if necessary. Instances that start at once each propose an id, and the first
     * one in the topic counts. Compaction keeps that order, because each proposal has its own key.
     */
    public String createLogId() {
        return logId().orElseGet(() -> {
            records.put(LOG_ID, UUID.randomUUID().toString(), new Proposal(System.currentTimeMillis()));
            return logId().orElseThrow();
        });
    }

    private PipelineException describe(Map<String, SinkConnector> sinks) {
        if (sinks.values().stream().allMatch(this::isOfOriginal)) {
            return LogCopy.question(records.pipelineId(), sinks, List.of());
        }
        String targets = sinks.entrySet().stream()
                .map(each -> each.getValue().system() + " (sink." + each.getKey() + ")")
                .collect(Collectors.joining(" and "));
        String names = sinks.keySet().stream().map(name -> "sink." + name).collect(Collectors.joining(","));
        return new PipelineException(
                PipelineException.Reason.CONFLICT,
                "pipeline " + records.pipelineId() + " has written " + targets
                        + " from another log (data directory or cluster).\n"
                        + "To keep those results, start with the log that wrote them. To replace them with those of this log, which may lack older input, use "
                        + PipelineRemedies.takeOver(names) + ". The other log is refused from then on");
    }
}
