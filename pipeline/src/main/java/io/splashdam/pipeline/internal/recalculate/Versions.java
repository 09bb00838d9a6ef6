package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the present version of each part with its stored entry, and updates the entries as a start would record them. It is a
 * step of the {@link ReviewReader}, and stores nothing. Used by one thread.
 */
final class Versions {
    /** Precedes the target of a sink among its {@link #results}. No topic has such a name. */
    private static final String TARGET = "target: ";

    private final Review review;
    private final StoredPipeline pipeline;
    private final LogClient log;
    private final Map<String, Provenance> stored;
    private final Map<String, Provenance> entries;

    private Versions(Review review, StoredPipeline pipeline) {
        this.review = review;
        this.pipeline = pipeline;
        this.log = pipeline.logClient();
        this.stored = review.stored();
        this.entries = new TreeMap<>(stored);
    }

    /** Returns the entries as a start would record them. */
    static Map<String, Provenance> compare(Review review, StoredPipeline pipeline) {
        var versions = new Versions(review, pipeline);
        review.graph().parts().forEach(versions::compareVersion);
        review.graph().parts(Part::isSource).forEach(versions::noteOnlyCopy);
        review.stored().forEach(versions::findFormerOutputs);
        return versions.entries;
    }

    private Provenance entry(Part part) {
        return Objects.requireNonNull(entries.get(part.key()));
    }

    private void compareVersion(Part part) {
        Provenance before = stored.get(part.key());
        String fingerprint = review.fingerprint(part);
        if (before == null) {
            entries.put(part.key(), Provenance.of(fingerprint, results(part)));
            if (!review.hasProgress(part)) {
                findExpiredInput(part);
                findUnknownWriters(part);
            }
            return;
        }
        entries.put(part.key(), before.withVersion(fingerprint, results(part)));
        boolean hasChanged = !before.fingerprint().equals(fingerprint)
                && !before.fingerprint().equals(Provenance.UNKNOWN)
                && !fingerprint.equals(Provenance.UNKNOWN);
        if (hasChanged && review.hasResults(part)) {
            addChange(part);
        } else if (review.isTargetRemoved(part)) {
            addStale(
                    part,
                    "its target (" + Objects.requireNonNull(part.sink()).system()
                            + ") has been removed with its earlier results");
        }
    }

    private void addChange(Part part) {
        String text = part.isApplication() ? "its code or settings have changed" : "its settings have changed";
        var change = new Reason(
                Cause.CHANGED,
                text,
                "",
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        entries.put(
                part.key(),
                entry(part).without(each -> each.cause() == Cause.CHANGED).with(change));
    }

    private void addStale(Part part, String text) {
        entries.put(part.key(), entry(part).with(new Reason(Cause.STALE, text)));
    }

    /** A new part is to get all records of the topics that the pipeline can write again. */
    private void findExpiredInput(Part part) {
        for (String topic : part.inputs()) {
            if (review.canBeWrittenAgain(topic) && new History(pipeline.topic(topic)).hasExpired()) {
                addStale(part, "it has started after records of topic " + topic + " had expired");
            }
        }
    }

    /** The topic of a source that is no mirror has records that nothing can write again. */
    private void noteOnlyCopy(Part source) {
        entries.put(source.key(), entry(source).withShared(review.isMirror(source) ? Set.of() : source.outputs()));
    }

    private void findUnknownWriters(Part part) {
        for (String topic : part.outputs()) {
            boolean isExplained = review.graph().writersOf(topic).stream().anyMatch(review::hasProgress)
                    || stored.values().stream().anyMatch(entry -> entry.writes().contains(topic));
            if (!isExplained && log.hasRecords(topic)) {
                entries.put(part.key(), entry(part).withShared(topic));
            }
        }
    }

    /** What a part has written stays when the part is renamed, is removed, or writes elsewhere. Its successor has to remove it. */
    private void findFormerOutputs(String key, Provenance before) {
        Set<String> former = new TreeSet<>(before.writes());
        Optional<Part> present = review.graph().parts().stream()
                .filter(part -> part.key().equals(key))
                .findAny();
        present.ifPresent(part -> former.removeAll(results(part)));
        for (String written : former) {
            boolean isTarget = written.startsWith(TARGET);
            if (!isTarget && !log.hasRecords(written)) {
                continue;
            }
            String label = isTarget ? written.substring(TARGET.length()) : "topic " + written;
            // The records of an earlier source are a part of the history.
            for (Part successor : review.graph()
                    .parts(part -> !part.isSource() && results(part).contains(written))) {
                // A recipient continues where its predecessor has stopped.
                if (!Recipient.isRecipient(successor, review)) {
                    addStale(successor, key + " no longer writes " + label + ", but its results are still there");
                }
                if (before.shared().contains(written)) {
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
                .with(new Reason(Cause.STALE, "the pipeline has changed while this part was not in it"));
    }

    /** Returns where a part has its results: in its outputs, or in the target of a sink. */
    static Set<String> results(Part part) {
        SinkConnector sink = part.sink();
        return sink == null ? part.outputs() : Set.of(TARGET + sink.system());
    }
}
