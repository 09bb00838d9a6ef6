package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.InputReview;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.Replacement;
import io.splashdam.pipeline.ResetReport.Step;
import io.splashdam.pipeline.SinkConnector;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.provenance.Cause;
import io.splashdam.pipeline.reset.Cluster;
import io.splashdam.pipeline.reset.Scope;
import io.splashdam.pipeline.reset.StageApplication;
import io.splashdam.pipeline.reset.StageKind;
import io.splashdam.streams.engine.changes.Announcements;
import io.splashdam.streams.engine.changes.TopologySummary;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which parts a recalculation starts again, and what stands in its way. It changes nothing. Used by one thread.
 *
 * <p>There are two rules. A part that starts again empties the topics that it writes, and all their readers and writers start
 * again. If a part that starts again reads a topic that has lost records, the writers of that topic start again too.
 */
final class RecalculationPlan {
    final Review review;

    private final Cluster cluster;
    private final History history;
    private final Predicate<Cause> isCause;
    private final Set<Part> restarted = new HashSet<>();
    private final Set<String> emptied = new TreeSet<>();
    private final Map<Part, Replacement> targets = new HashMap<>();
    private final Effects effects;
    private final Set<Obstacle> obstacles = new LinkedHashSet<>();

    /**
     * @param isCause selects the reasons for which parts start again
     * @param isChosen selects further parts
     */
    private RecalculationPlan(Review review, Predicate<Cause> isCause, Predicate<Part> isChosen) {
        this.review = review;
        this.cluster = review.request.cluster();
        this.history = new History(cluster);
        this.isCause = isCause;
        review.parts.stream()
                .filter(part -> review.has(part, isCause) || isChosen.test(part))
                .forEach(this::restart);
        emptyDeadLetters();
        this.effects = new Effects(review, emptied);
        parts().forEach(this::check);
        obstacles.addAll(effects.obstacles());
        checkOthers();
    }

    /** Returns the plan for some causes. */
    static RecalculationPlan of(Review review, Predicate<Cause> isCause) {
        return new RecalculationPlan(review, isCause, part -> false);
    }

    /**
     * Returns the plan of the command {@code recalculate}. It removes the records of deleted files only if the user allows
     * that. If they are the only difference, their obstacle says so.
     *
     * @param includesAll true to add all applications, and the sources that lose nothing by reading their input again
     */
    static RecalculationPlan ofCommand(Review review, Set<String> allowed, boolean includesAll) {
        Predicate<Cause> isCause = cause -> cause != Cause.KEPT;
        boolean hasOtherWork = includesAll || review.has(isCause);
        return new RecalculationPlan(
                review,
                isCause,
                part -> review.input(part)
                        .map(input ->
                                input.losses().isEmpty() ? includesAll : allowed.contains(part.name()) || !hasOtherWork)
                        .orElse(includesAll && part.application() != null));
    }

    private void restart(Part part) {
        if (!restarted.add(part)) {
            return;
        }
        part.stage().writes().forEach(this::empty);
        part.stage().reads().stream()
                .filter(topic -> canBeWrittenAgain(topic) && lacksRecords(part, topic))
                .forEach(this::empty);
    }

    /** Returns true if a part needs records of a topic that it gets only if the topic is written again. */
    private boolean lacksRecords(Part reader, String topic) {
        if (!readsAllAgain(reader)) {
            return hasEmptiedTarget(reader);
        }
        return missingHistory(reader, topic).isPresent()
                || review.writersOf(topic).anyMatch(this::hasAcceptedEdit);
    }

    /** The topic then differs from the files. It stays if it is also the only copy of a deleted file. */
    private boolean hasAcceptedEdit(Part source) {
        return review.entry(source).has(Cause.ACCEPTED)
                && review.input(source)
                        .filter(input -> input.losses().isEmpty())
                        .isPresent();
    }

    /** Empties the topics of dead letters whose writers will all reject their records again. Their readers can add further ones. */
    private void emptyDeadLetters() {
        int before;
        do {
            before = emptied.size();
            review.parts.stream()
                    .flatMap(part -> Stream.ofNullable(part.stage().deadLetters()))
                    .filter(letters -> review.parts.stream()
                            .filter(part -> part.stage().isWriterOf(letters))
                            .allMatch(this::repeatsRecords))
                    .forEach(this::empty);
        } while (emptied.size() > before);
    }

    private boolean repeatsRecords(Part part) {
        return restarted.contains(part)
                && (part.kind() == StageKind.SOURCE || readsAllAgain(part) || readsEmptiedTopic(part));
    }

    private boolean readsEmptiedTopic(Part part) {
        return part.stage().reads().stream().anyMatch(emptied::contains);
    }

    private void empty(String topic) {
        if (emptied.add(topic)) {
            review.parts.stream()
                    .filter(part -> part.stage().reads().contains(topic)
                            || part.stage().writes().contains(topic))
                    .forEach(this::restart);
        }
    }

    /** A sink that keeps its target reads only the topics that are emptied. */
    private boolean readsAllAgain(Part part) {
        return part.application() != null || replacesTarget(part);
    }

    private boolean canBeWrittenAgain(String topic) {
        List<Part> writers = review.writersOf(topic).toList();
        return !writers.isEmpty()
                && writers.stream()
                        .allMatch(each ->
                                each.application() != null || review.input(each).isPresent());
    }

    private Optional<String> missingHistory(Part reader, String topic) {
        if (emptied.contains(topic) || cluster.logClient().partitionCount(topic) < 0) {
            return Optional.empty();
        }
        // Only sinks skip the results that a return to a savepoint has withdrawn.
        if (reader.application() != null && hasWithdrawnRecords(topic)) {
            return Optional.of("it has records that a return to a savepoint has withdrawn");
        }
        return history.expired(topic)
                .or(() -> needsUpdates(reader, topic) ? history.compacted(topic) : Optional.empty());
    }

    private boolean hasWithdrawnRecords(String topic) {
        LogClient logClient = cluster.logClient();
        return review.request.withdrawal().returns(logClient.topicId(topic), logClient.partitionCount(topic)).stream()
                .anyMatch(returns -> !returns.isEmpty());
    }

    /** The last rows are enough for a join of tables, and for a table that has never changed. */
    private boolean needsUpdates(Part reader, String topic) {
        StageApplication application = reader.stage().application();
        if (application != null
                && (application.globals().contains(topic)
                        || application.tables().containsAll(reader.stage().reads()))) {
            return false;
        }
        boolean isUnchanged = review.writersOf(topic).findAny().isPresent()
                && review.writersOf(topic)
                        .allMatch(each -> review.input(each).isPresent() && !review.has(each, Cause::isEdit));
        return !(isUnchanged && review.definition().parts().isOnlyTable(topic));
    }

    // ---------------------------------------------------------------- obstacles

    private void check(Part part) {
        if (readsAllAgain(part)) {
            for (String topic : part.stage().reads()) {
                missingHistory(part, topic)
                        .ifPresent(
                                text -> addObstacle("topic." + topic, text + ", so the new results would lack some"));
            }
        }
        review.entry(part).shared().stream()
                .filter(emptied::contains)
                .forEach(topic ->
                        addObstacle("topic." + topic, "it has records of another writer, which would be lost"));
        switch (part.kind()) {
            case SOURCE -> checkSource(part);
            case APPLICATION -> checkApplication(part);
            case SINK -> checkSink(part);
        }
    }

    private void checkSource(Part source) {
        Optional<InputReview> input = review.input(source);
        if (input.isEmpty()) {
            if (review.hasProgress(source)) {
                addObstacle(
                        source.name(),
                        "its topic may be the only copy of its records; "
                                + source.stage().advice());
            }
            return;
        }
        input.get().losses().forEach(text -> addObstacle(source.name(), text + ", so those records would be lost"));
        // A source that compacts its topic writes each change of a row, but can read only the present rows again.
        boolean writesChanges =
                Objects.requireNonNull(source.source()).topicDefaults().containsValue("compact");
        if (writesChanges && source.stage().writes().stream().anyMatch(this::isReadAsStream)) {
            addObstacle(source.name(), "the earlier versions of its rows would be lost");
        }
    }

    private boolean isReadAsStream(String topic) {
        return review.parts.stream()
                .filter(part -> part.stage().reads().contains(topic) && review.hasProgress(part))
                .flatMap(part -> Stream.ofNullable(part.stage().application()))
                .anyMatch(reader ->
                        !reader.tables().contains(topic) && !reader.globals().contains(topic));
    }

    private void checkApplication(Part part) {
        PipelineApplication application = Objects.requireNonNull(part.application());
        if (!hasRunBefore(part)) {
            return;
        }
        application.calls().forEach(call -> addObstacle(part.name(), call + " would be called again for all records"));
        if (application.choosesTopics()) {
            addObstacle(part.name(), "the topics that it chooses for each record would get the results twice");
        }
        Scope loops = Scope.ofApplications(review.request.stages().stream()
                .filter(stage -> stage.application() != null)
                .toList());
        part.stage().writes().stream()
                .filter(loops::mayHaveInput)
                .forEach(topic ->
                        addObstacle("topic." + topic, "it is part of a loop, whose first records would be lost"));
    }

    private void checkSink(Part sink) {
        Replacement target = target(sink);
        if (target.kind() == Replacement.Kind.IMPOSSIBLE && hasRunBefore(sink)) {
            obstacles.add(new Obstacle(sink.name(), target.text(), false));
        } else if (effects.repeats(sink) && hasRunBefore(sink)) {
            addObstacle(sink.name(), "it would send the results again, because the offsets of their input are unknown");
        } else if (hasEmptiedTarget(sink) && !emptied.containsAll(sink.stage().reads())) {
            addObstacle(sink.name(), target.text() + ", and may not get the records that the sink has already read");
        }
    }

    /** Other programs have read the topics that are emptied, or have announced that they write them. */
    private void checkOthers() {
        if (emptied.isEmpty()) {
            return;
        }
        String id = review.request.pipelineId();
        Set<String> others = new TreeSet<>(cluster.admin().groups().keySet());
        review.parts.forEach(part -> others.remove(part.group(id)));
        review.removed().keySet().forEach(key -> others.remove(Part.groupOf(key, id)));
        List<TopologySummary> writers = Announcements.matching(
                cluster.logClient(), summary -> summary.topics("outputs").anyMatch(emptied::contains));
        for (String group : others) {
            cluster.topicsReadByOther(group).stream()
                    .filter(emptied::contains)
                    .forEach(
                            topic -> addObstacle("topic." + topic, "group " + group + " would read its records again"));
            writers.stream()
                    .filter(writer -> writer.id().equals(group))
                    .flatMap(writer -> writer.topics("outputs"))
                    .filter(emptied::contains)
                    .forEach(topic ->
                            addObstacle("topic." + topic, "the results of application " + group + " would be lost"));
        }
    }

    private void addObstacle(String name, String reason) {
        obstacles.add(new Obstacle(name, reason, true));
    }

    // ---------------------------------------------------------------- the targets of sinks

    private Replacement target(Part sink) {
        return targets.computeIfAbsent(sink, any -> {
            SinkConnector connector = sink.sink();
            if (connector == null) {
                return new Replacement(Replacement.Kind.FOREIGN, "the target of a plugin keeps what it has received");
            }
            try {
                return connector.replacement(review.replacementOf(sink));
            } catch (IOException e) {
                return new Replacement(Replacement.Kind.IMPOSSIBLE, String.valueOf(e.getMessage()));
            }
        });
    }

    boolean replacesTarget(Part part) {
        return part.kind() == StageKind.SINK && target(part).kind() == Replacement.Kind.OWN;
    }

    /** The user may have emptied the target of a sink that cannot replace it, and the sink may still have its offsets. */
    private boolean hasEmptiedTarget(Part part) {
        return part.kind() == StageKind.SINK
                && target(part).kind() == Replacement.Kind.EMPTY
                && review.hasProgress(part);
    }

    /** A renamed part has done nothing itself, but has a reason that stems from its predecessor. */
    private boolean hasRunBefore(Part part) {
        return review.hasResults(part) || review.has(part, cause -> cause == Cause.CHANGED || cause == Cause.CONFLICT);
    }

    /** Returns true if a part still has results of its earlier version after the recalculation. */
    boolean keepsOldResults(Part part) {
        PipelineApplication application = part.application();
        if (application != null) {
            return application.choosesTopics() && hasRunBefore(part);
        }
        return part.kind() == StageKind.SINK && target(part).kind() == Replacement.Kind.FOREIGN && hasRunBefore(part) && !Recipient.isRecipient(part, review);
    }

    // ---------------------------------------------------------------- the result

    /** Returns the parts that start again, in the order of the pipeline. */
    List<Part> parts() {
        return review.parts.stream().filter(restarted::contains).toList();
    }

    Effects effects() {
        return effects;
    }

    Set<String> emptied() {
        return emptied;
    }

    /** @param allowed the names of the obstacles that the user accepts */
    Recalculation describe(Set<String> allowed) {
        return new Recalculation(
                review.differences(isCause),
                parts().stream().map(this::step).toList(),
                obstacles.stream()
                        .filter(each -> !(each.canBeAllowed() && allowed.contains(each.name())))
                        .toList());
    }

    private Step step(Part part) {
        String reads = String.join(", ", new TreeSet<>(part.stage().reads()));
        String writes = String.join(", ", new TreeSet<>(part.stage().writes()));
        return switch (part.kind()) {
            case SOURCE ->
                new Step(
                        "read again",
                        part.name(),
                        review.input(part).map(InputReview::input).orElse("what its origin still has")
                                + ", into the emptied topic " + writes);
            case APPLICATION ->
                new Step(
                        "recalculate",
                        part.name(),
                        "reads " + reads + " with empty state" + (writes.isEmpty() ? "" : ", and replaces " + writes));
            case SINK ->
                new Step(
                        replacesTarget(part) ? "replace" : "continue",
                        part.name(),
                        effects.skips(part) ? "gets no results of the input that has been processed" : target(part).text());
        };
    }
}
