package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reread.MissingColumns;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which parts a recalculation starts again. It changes nothing. Used by one thread.
 *
 * <p>There are two rules. If a part starts again, so do the readers of its topics, and the other writers of an application's
 * topics. If such a part reads a topic that has lost records, the applications and mirrors that write this topic start again too.
 * So does the source of a database whose stored rows lack a column that an application needs. Any other source starts again only if the
 * user names it.
 */
final class Restarts {

    private final Review review;
    private final StoredPipeline pipeline;
    private final Cluster cluster;

    private final Set<Part> restarted = new HashSet<>();
    private final Set<String> renewed = new TreeSet<>();
    private final Map<Part, Replacement> targets = new HashMap<>();

    /** The sources that start again only because of a new column. */
    private final Map<Part, NewColumn> newColumns = new HashMap<>();

    /** @param field names the field that needs the column */
    record NewColumn(String field, MissingColumns rows) {}

    /** @param first the parts that have a reason of their own to start again */
    Restarts(Review review, StoredPipeline pipeline, List<Part> first) {
        this.review = review;
        this.pipeline = pipeline;
        this.cluster = pipeline.cluster();
        first.forEach(this::restart);
        review.graph().parts(Part::isSource).forEach(this::restartForNewColumn);
        emptyDeadLetters();
    }

    private void restartForNewColumn(Part source) {
        if (contains(source) || review.input(source).isEmpty()) {
            return;
        }
        InputTopic topic = pipeline.topicOf(source);
        List<PipelineApplication> readers = review.graph().applications().stream()
                .filter(each -> each.inputs().contains(topic.name()))
                .toList();
        if (readers.stream().noneMatch(this::contains) || cluster.logClient().partitionCount(topic.name()) <= 0) {
            return;
        }
        var rows = new MissingColumns(
                topic,
                review.input(source).orElseThrow(),
                readers.stream()
                        .filter(this::contains)
                        .flatMap(each -> each.outline().valueReadersOf(topic.name()).stream())
                        .toList());
        rows.inOldestRows().ifPresent(field -> {
            newColumns.put(source, new NewColumn(field, rows));
            restart(source);
        });
    }

    /** Returns why a source starts again that the user has not named, if that is a new column. */
    Optional<NewColumn> newColumn(Part source) {
        return Optional.ofNullable(newColumns.get(source));
    }

    boolean contains(Part part) {
        return restarted.contains(part);
    }

    /** Returns the topics whose readers begin again. Each of them is emptied or rewritten. */
    Set<String> renewedTopics() {
        return renewed;
    }

    private void restart(Part part) {
        if (!restarted.add(part)) {
            return;
        }
        for (String topic : part.outputs()) {
            if (review.input(part).isPresent()) {
                renew(topic);
            } else {
                empty(topic);
            }
        }
        part.inputs().stream()
                .filter(topic -> review.canBeWrittenAgain(topic) && lacksRecords(part, topic))
                .forEach(this::empty);
        if (readsAllAgain(part)) {
            part.inputs().stream()
                    .flatMap(topic -> review.graph().writersOf(topic).stream())
                    .filter(this::differsFromItsTopic)
                    .forEach(this::restart);
        }
    }

    /** Returns true if a part needs records of a topic that it gets only if the topic is written again. */
    private boolean lacksRecords(Part reader, String topic) {
        return readsAllAgain(reader) && missingHistory(reader, topic).isPresent();
    }

    /** Returns true for a mirror whose topic has an accepted edit, or rows that would not apply to all events. */
    private boolean differsFromItsTopic(Part source) {
        return review.isMirror(source)
                && (review.entry(source).has(Cause.ACCEPTED)
                        || !review.input(source).orElseThrow().revisions().isEmpty());
    }

    /** Empties the topics of dead letters whose writers will all reject their records again. Their readers can add further ones. */
    private void emptyDeadLetters() {
        int before;
        do {
            before = renewed.size();
            review.graph().parts().stream()
                    .flatMap(part -> Stream.ofNullable(part.deadLetterTopic()))
                    .filter(letters ->
                            review.graph().allWritersOf(letters).stream().allMatch(this::repeatsRecords))
                    .forEach(this::empty);
        } while (renewed.size() > before);
    }

    /** A recipient skips the old results, so only its dead letters say which of them have never arrived. */
    private boolean repeatsRecords(Part part) {
        return restarted.contains(part)
                && (review.isMirror(part) || readsAllAgain(part) || readsEmptiedTopic(part))
                && !Recipient.isRecipient(part, review);
    }

    boolean readsEmptiedTopic(Part part) {
        return part.inputs().stream().anyMatch(renewed::contains);
    }

    /** Lets all writers and readers of a topic start again. */
    private void empty(String topic) {
        renew(topic);
        review.graph().writersOf(topic).forEach(this::restart);
    }

    private void renew(String topic) {
        if (renewed.add(topic)) {
            review.graph().readersOf(topic).forEach(this::restart);
        }
    }

    /** A sink that keeps its target reads only the topics that are emptied. */
    boolean readsAllAgain(Part part) {
        return part.isApplication() || replacesTarget(part) || hasEmptiedTarget(part);
    }

    Optional<String> missingHistory(Part reader, String topic) {
        if (renewed.contains(topic) || cluster.logClient().partitionCount(topic) < 0) {
            return Optional.empty();
        }
        // Only sinks skip the results that a rollback has withdrawn.
        if (reader.isApplication() && hasWithdrawnRecords(topic)) {
            return Optional.of("it has records that a rollback has withdrawn");
        }
        History history = new History(pipeline.topic(topic));
        return history.expired().or(() -> needsUpdates(reader, topic) ? history.compacted() : Optional.empty());
    }

    private boolean hasWithdrawnRecords(String topic) {
        LogClient logClient = cluster.logClient();
        return pipeline
                .request()
                .withdrawal()
                .returns(logClient.topicId(topic), logClient.partitionCount(topic))
                .stream()
                .anyMatch(returns -> !returns.isEmpty());
    }

    /** The last rows are enough for a join of tables, and for a table that has never changed. */
    private boolean needsUpdates(Part reader, String topic) {
        if (reader instanceof PipelineApplication application && application.needsOnlyLastRows(topic)) {
            return false;
        }
        boolean isUnchanged =
                review.graph().isWrittenOnlyBy(topic, each -> review.isMirror(each) && !differsFromItsTopic(each));
        return !(isUnchanged && pipeline.definition().graph().isOnlyTable(topic));
    }

    Replacement target(Part sink) {
        return targets.computeIfAbsent(sink, any -> {
            SinkConnector connector = sink.sink();
            if (!(connector instanceof ReplacingSinkConnector replacing)) {
                String target = connector == null ? "the target of a plugin" : connector.system();
                return new Replacement(Replacement.Kind.FOREIGN, target + " keeps what it has received");
            }
            try {
                return replacing.replacement(review.replacementOf(sink));
            } catch (IOException e) {
                return new Replacement(Replacement.Kind.IMPOSSIBLE, String.valueOf(e.getMessage()));
            }
        });
    }

    boolean replacesTarget(Part part) {
        return part.isSink() && target(part).kind() == Replacement.Kind.OWN;
    }

    /** The user may have emptied the target of a sink that cannot replace it, and the sink may still have its offsets. */
    boolean hasEmptiedTarget(Part part) {
        return part.isSink() && target(part).kind() == Replacement.Kind.EMPTY && review.hasProgress(part);
    }
}
