package io.splashdam.pipeline.internal.savepoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.runtime.LetterTopics;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Saves and restores the open dead letters whose replays a rollback would undo. Their records have failed before the savepoint, so
 * nothing else processes them again (docs/internals/design/backups.md). Used by one thread.
 */
final class OpenLetters {
    private final Copier copier;
    private final Cluster cluster;
    private final StoredApplication.Letters letters;

    /** @param internalTopics those of all applications */
    OpenLetters(Copier copier, Set<String> internalTopics) {
        this.copier = copier;
        this.cluster = copier.cluster();
        this.letters = StoredApplication.letters(cluster.logClient(), internalTopics);
    }

    /** Adds the letters of steps to a manifest, and those that a replay appends to one of the outputs. */
    void save(PartGraph graph, Set<String> outputs, Manifest manifest) {
        for (String topic : topicsOf(graph)) {
            var handled = new HandledLetters(cluster, graph.id(), topic);
            List<Long> ends = cluster.ends(topic);
            Manifest.RecordFile file = copier.archive()
                    .write(saved -> copier.read(topic, _ -> 0, ends, (partition, offset, row) -> {
                        if ((letters.canReturn(row.headers()) || isReplayedTo(outputs, row))
                                && !handled.contains(partition, offset)) {
                            saved.accept(partition, offset, row);
                        }
                    }));
            manifest.letters().put(topic, file);
            Objects.requireNonNull(manifest.letterEnds()).put(topic, ends);
            manifest.topicIds().put(topic, cluster.logClient().topicId(topic));
        }
        // This follows the reading of the ledger, so a letter that is replayed meanwhile is either saved or found here.
        if (letters.areWaiting()) {
            throw new PipelineException(
                    Reason.CONFLICT,
                    "replayed dead letters wait for an application of " + graph.id()
                            + "; run it until it has processed them, and repeat the command");
        }
    }

    Set<String> topicsOf(PartGraph graph) {
        Set<String> topics = new TreeSet<>(LetterTopics.deadLetterTopics(graph));
        graph.parts(Part::isApplication)
                .forEach(part -> topics.addAll(cluster.application(part.id()).letterTopics()));
        topics.retainAll(cluster.topics());
        return topics;
    }

    private boolean isReplayedTo(Set<String> topics, Row letter) {
        return letter.headers().reversed().stream()
                .filter(header -> header.key().matches("__(streams|connect)[.]errors[.]topic"))
                .limit(1)
                .anyMatch(header -> header.value() != null
                        && topics.contains(new String(header.value(), UTF_8))
                        && !letters.isOfStep(letter.headers()));
    }

    /** Returns the number of letters that {@link #restore} writes. */
    long count(Manifest.RecordFile saved, Set<String> undone) {
        var count = new AtomicLong();
        copier.archive().read(saved, (_, _, row) -> count.addAndGet(isNeeded(row, undone) ? 1 : 0));
        return count.get();
    }

    private boolean isNeeded(Row letter, Set<String> undone) {
        return letters.isOfStep(letter.headers()) || isReplayedTo(undone, letter);
    }

    /**
     * Appends saved letters to their topic. The internal topics must have been restored.
     *
     * @param undone the outputs whose records since the savepoint are withdrawn
     */
    void restore(String topic, Manifest.RecordFile saved, Set<String> undone) {
        cluster.logClient().createTopicIfAbsent(topic, 1, LogClient.forEventTimes(Map.of()));
        int partitions = cluster.logClient().partitionCount(topic);
        try (var appender = new Appender(cluster, topic)) {
            copier.archive().read(saved, (partition, index, row) -> {
                if (isNeeded(row, undone)) {
                    Row renewed = letters.isOfStep(row.headers()) ? row.withHeaders(letters.renew(row.headers())) : row;
                    appender.accept(partition % partitions, index, renewed);
                }
            });
            appender.finish();
        }
    }
}
