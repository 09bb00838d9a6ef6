package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineSummary.Unsent;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a {@link Recipient} that is added to a pipeline from sending the old results. It begins at the end of its topics, or where
 * a removed sink with the same target has stopped. The first run of a pipeline sends everything.
 */
final class NewSinks {
    private NewSinks() {}

    /** Sets the offsets, and returns what is not sent. Must be called before the entries of the review are stored. */
    static List<Unsent> position(Review review, LogClient log) {
        List<Unsent> unsent = new ArrayList<>();
        for (Part part : review.graph().parts()) {
            if (part.isSink()) {
                Recipient added = Recipient.of(part, review.graph().id());
                Recipient onNewTopics = added.reading(topic -> isNew(added, topic, review, log));
                if (!onNewTopics.topics().isEmpty() && Recipient.isRecipient(part, review)) {
                    unsent.add(new Unsent(part.toString(), position(part, onNewTopics, review, log)));
                }
            }
        }
        return unsent;
    }

    /** Returns true if a topic has records of an earlier run, and the sink was added to it since then. */
    static boolean isNew(Recipient recipient, String topic, Review review, LogClient log) {
        Part sink = recipient.sink();
        if (sink == null) {
            return false;
        }
        Optional<Provenance> before = review.stored(sink.key());
        // A recalculation marks the sinks that are not in the pipeline, and deletes their offsets.
        boolean isUnknown = before.isEmpty() || before.get().has(Cause.STALE);
        if (!review.hasStoredEntries()
                || (!isUnknown && before.get().fingerprint().equals(review.fingerprint(sink)))) {
            return false;
        }
        Map<TopicPartition, Long> offsets = recipient.offsets(log);
        // A known sink without any offset has never been opened, so all its records are still due.
        if (Chain.has(offsets, topic) || !log.hasRecords(topic) || (!isUnknown && offsets.isEmpty())) {
            return false;
        }
        return review.graph().parts().stream().anyMatch(review::hasProgress)
                || !ofPredecessors(sink, review, log).isEmpty();
    }

    private static long position(Part sink, Recipient recipient, Review review, LogClient log) {
        Map<TopicPartition, Commit> inherited = ofPredecessors(sink, review, log);
        inherited.keySet().removeIf(partition -> !recipient.topics().contains(partition.topic()));
        if (!inherited.isEmpty()) {
            log.admin().setOffsets(recipient.group(), inherited);
        }
        long count = 0;
        for (String topic : recipient.topics()) {
            if (inherited.keySet().stream()
                    .noneMatch(partition -> partition.topic().equals(topic))) {
                count += Replay.skip(recipient, topic, Chain.ends(log, topic), log);
            }
        }
        return count;
    }

    private static Map<TopicPartition, Commit> ofPredecessors(Part sink, Review review, LogClient log) {
        Map<TopicPartition, Commit> latest = new HashMap<>();
        review.removed(Part.Kind.SINK).stream()
                .filter(part -> review.stored(part.key())
                        .filter(entry -> entry.writes().equals(Versions.results(sink)))
                        .isPresent())
                .map(part -> log.latestCommits(part.group(review.graph().id())))
                .forEach(commits -> commits.forEach((partition, commit) ->
                        latest.merge(partition, commit, (one, other) -> one.offset() >= other.offset() ? one : other)));
        return latest;
    }
}
