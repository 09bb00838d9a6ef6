package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.PipelineSummary.Unsent;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Collects what the reviews and recalculations of a run add to its summary. Thread-safe. */
final class RunFindings {

    private static final Logger log = EscapingLogger.of(RunFindings.class);

    private final Map<String, Unsent> unsent = new ConcurrentSkipListMap<>();

    private volatile Recalculation recalculation = Recalculation.NONE;

    /** The differences that need an answer. */
    private volatile List<Difference> differences = List.of();

    private volatile List<String> storedLosses = List.of();

    /** The sources that have passed on records twice. */
    private volatile List<Difference> repeats = List.of();

    /** The changes of code and settings that apply from this run on. */
    private volatile List<Difference> newChanges = List.of();

    /** What the summary says if a source copies rows, by the name of the source. */
    private volatile Map<String, Difference> updatedLookups = Map.of();

    /** Called by the thread that runs the pipeline. */
    void add(Recalculation done) {
        recalculation = recalculation.followedBy(done);
    }

    boolean hasRecalculated() {
        return !recalculation.steps().isEmpty();
    }

    void add(List<Unsent> skipped) {
        skipped.stream().filter(each -> each.records() > 0).forEach(each -> {
            log.info("{}", each);
            unsent.put(each.name(), each);
        });
    }

    /** Called with the review that precedes the first record. */
    void onStart(Review review) {
        update(review);
        newChanges = review.newChanges().stream()
                .filter(each -> each.kind() == Difference.Kind.CHANGED)
                .map(RunFindings::fromNowOn)
                .toList();
        updatedLookups = review.updatedLookups();
    }

    /** A plain recalculation neither reads a feed again nor resends results, so only an application gets that remedy. */
    private static Difference fromNowOn(Difference change) {
        String remedy =
                change.part().startsWith("app.") ? ". To apply them to all input, use " + Remedy.RECALCULATE : "";
        String text = change.reason() + ", and apply from this run on" + remedy;
        return new Difference(change.part(), change.kind(), text, change.affected());
    }

    void update(Review review) {
        differences = review.differences(cause -> cause.kind() != Difference.Kind.CHANGED);
        repeats = review.differences((part, cause) -> part.isSource() && cause == Cause.KEPT);
        storedLosses = review.graph().parts().stream()
                .flatMap(part -> review.reasons(part).stream())
                .map(Reason::loss)
                .filter(loss -> !loss.isEmpty())
                .map(loss -> "In an earlier run, " + loss)
                .toList();
    }

    List<Difference> repeats() {
        return repeats;
    }

    PipelineSummary addTo(PipelineSummary own) {
        List<Difference> shown = new ArrayList<>(newChanges);
        // The rows of a source that a recalculation has read again apply to all events.
        own.connectors().stream()
                .filter(each -> each.records() > 0 && !recalculation.parts().contains("source." + each.name()))
                .flatMap(each -> Stream.ofNullable(updatedLookups.get(each.name())))
                .forEach(shown::add);
        shown.addAll(differences);
        return new PipelineSummary(
                own.applications(),
                own.connectors(),
                own.losses().isEmpty() ? storedLosses : own.losses(),
                own.waiting(),
                recalculation,
                List.copyOf(shown),
                List.copyOf(unsent.values()),
                own.steps());
    }
}
