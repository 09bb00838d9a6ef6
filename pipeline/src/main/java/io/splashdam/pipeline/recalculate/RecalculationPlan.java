package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.ResetReport.Step;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.definition.Part;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.provenance.Cause;
import io.splashdam.pipeline.reset.Cluster;
import io.splashdam.state.remedy.Remedy;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Plans a recalculation: which {@link Restarts} it has, and what stands in its way. It changes nothing. Used by one thread. */
final class RecalculationPlan {

    final Review review;

    private final Cluster cluster;
    private final BiPredicate<Part, Cause> isCause;

    private final Restarts restarts;
    private final Set<String> renewed;

    private final Set<String> rewritten = new TreeSet<>();
    private final Set<Obstacle> obstacles = new LinkedHashSet<>();

    /** Null until the plan is checked, which reads the origins of its sources. */
    private @Nullable Rereads rereads;

    private @Nullable Effects effects;

    /**
     * @param isCause selects the reasons for which parts start again
     * @param isChosen selects further parts
     */
    private RecalculationPlan(Review review, BiPredicate<Part, Cause> isCause, Predicate<Part> isChosen) {
        this.review = review;
        this.cluster = review.request.cluster();
        this.isCause = isCause;
        this.restarts = new Restarts(
                review,
                review.graph.parts().stream()
                        .filter(part -> isChosen.test(part) || (hasCause(part) && startsAgainUnnamed(part)))
                        .toList());
        this.renewed = restarts.renewedTopics();
    }

    /**
     * Returns what a run to the end recalculates by itself. It always follows its mirrors, and finishes an interrupted
     * recalculation.
     *
     * @param isCause selects further causes
     */
    static RecalculationPlan ofRun(Review review, Predicate<Cause> isCause) {
        return new RecalculationPlan(
                review,
                (part, cause) ->
                        isCause.test(cause) || cause == Cause.UNFINISHED || (review.isMirror(part) && cause.isEdit()),
                part -> false);
    }

    /** Returns the plan of the command {@code recalculate}, or throws a {@link PipelineException} if it names an unfit source. */
    static RecalculationPlan ofCommand(Review review, Choices choices) {
        Set<Part> named =
                choices.reread().stream().map(name -> sourceNamed(name, review)).collect(Collectors.toSet());
        return new RecalculationPlan(
                review,
                (part, cause) -> cause != Cause.KEPT,
                part -> named.contains(part) || (choices.includesAll() && part.isApplication()));
    }

    private static Part sourceNamed(String name, Review review) {
        List<Part> sources = review.graph.parts(Part::isSource);
        return sources.stream()
                .filter(part -> part.toString().equals(name) || part.id().equals(name))
                .findAny()
                .orElseThrow(() -> new PipelineException(
                        PipelineException.Reason.NOT_FOUND,
                        "there is no source " + name + "; expected one of "
                                + sources.stream().map(Part::id).toList()));
    }

    private boolean hasCause(Part part) {
        return review.has(part, cause -> isCause.test(part, cause));
    }

    private boolean startsAgainUnnamed(Part part) {
        return !part.isSource() || review.isMirror(part) || review.entry(part).has(Cause.UNFINISHED);
    }

    // ---------------------------------------------------------------- obstacles

    /** Finds the obstacles, and the topics that have to keep records. Only the first call takes long. */
    private Rereads check() {
        Rereads checked = rereads;
        if (checked != null) {
            return checked;
        }
        checked = new Rereads(
                review,
                parts().stream().filter(part -> review.input(part).isPresent()).toList());
        rereads = checked;
        obstacles.addAll(checked.obstacles());
        obstacles.addAll(effects().obstacles());
        for (String topic : renewed) {
            checkExpiredFeed(topic);
            if (isInput(topic)
                    && review.graph.writersOf(topic).stream().noneMatch(this::emptiesItsTopics)
                    && (!checked.replacesAll(topic) || needsItsOrder(topic))) {
                rewritten.add(topic);
                checkExpiredMirror(topic);
                checked.obstacleToRewriting(topic).ifPresent(obstacles::add);
                if (needsItsOrder(topic)) {
                    obstacles.addAll(checked.obstaclesToOrder(topic));
                }
            }
        }
        review.graph.parts().stream().filter(Part::isSource).forEach(this::checkSource);
        parts().forEach(this::check);
        checkRemovedSources();
        checkOthers();
        return checked;
    }

    /** Returns true for a source that starts again, and whose origin cannot be compared with its topics, such as a plugin. */
    private boolean emptiesItsTopics(Part source) {
        return restarts.contains(source) && review.input(source).isEmpty();
    }

    /** Returns true if it matters when the records of a topic arrived: for the rows that they met, or for the results that were sent. */
    private boolean needsItsOrder(String topic) {
        return effects().hasBoundaryIn(topic)
                || review.loadPlan.lookedUpBy(topic).stream().anyMatch(rows -> !review.canBeWrittenAgain(rows));
    }

    /** The origin of a feed may have forgotten the expired records too. */
    private void checkExpiredFeed(String topic) {
        if (isInput(topic) && !review.canBeWrittenAgain(topic)) {
            new History(review.topic(topic))
                    .expired()
                    .ifPresent(text -> addObstacle(
                            "topic." + topic,
                            text + ", so the new results would lack those that its origin no longer has"));
        }
    }

    private void checkExpiredMirror(String topic) {
        if (review.canBeWrittenAgain(topic) && new History(review.topic(topic)).hasExpired()) {
            addObstacle("topic." + topic, "its expired records would arrive again, as if they were new");
        }
    }

    /** Returns true if a topic exists, and only sources write it. */
    private boolean isInput(String topic) {
        return cluster.logClient().partitionCount(topic) > 0 && review.graph.isWrittenOnlyBy(topic, Part::isSource);
    }

    private void check(Part part) {
        if (restarts.readsAllAgain(part)) {
            for (String topic : part.inputs()) {
                restarts.missingHistory(part, topic)
                        .ifPresent(
                                text -> addObstacle("topic." + topic, text + ", so the new results would lack some"));
            }
        }
        review.entry(part).shared().stream()
                .filter(topic -> renewed.contains(topic)
                        && !isInput(topic)
                        && cluster.logClient().hasRecords(topic))
                .forEach(topic ->
                        addObstacle("topic." + topic, "it has records of another writer, which would be lost"));
        if (part instanceof PipelineApplication application) {
            checkApplication(application);
        } else if (part.isSink()) {
            checkSink(part);
        }
    }

    private void checkSource(Part source) {
        for (String topic : source.outputs()) {
            if (emptiesItsTopics(source) && cluster.logClient().hasRecords(topic)) {
                String repeated = effects().hasBoundaryIn(topic) ? "; these results would be sent again" : "";
                addObstacle(
                        source.toString(),
                        "all records of topic " + topic
                                + " would be deleted, and it reads only what its origin still has" + repeated);
            }
            review.wrongPartitions(topic)
                    .filter(text -> !renewed.contains(topic) || rewritten.contains(topic))
                    .ifPresent(text -> obstacles.add(new Obstacle(
                            source.toString(),
                            text + ", and has to keep its records; declare the present number, and use "
                                    + Remedy.rescale("N") + " for more tasks",
                            false)));
        }
    }

    /** The results would lose the history in the topic of a source that has been removed, or that writes another topic now. */
    private void checkRemovedSources() {
        for (Part part : parts()) {
            if (part.isApplication()) {
                cluster.topicsReadBy(part.id()).stream()
                        .filter(topic -> !part.inputs().contains(topic) && review.isAbandoned(topic))
                        .forEach(topic -> addObstacle(
                                "topic." + topic,
                                "nothing reads it any longer, so the results would lose its records"));
            }
        }
    }

    private void checkApplication(PipelineApplication part) {
        if (!hasRunBefore(part)) {
            return;
        }
        part.outline()
                .calls()
                .forEach(call -> addObstacle(part.toString(), call + " would be called again for all records"));
        if (part.hasUnknownOutputs()) {
            addObstacle(part.toString(), "the topics that it chooses for each record would get the results twice");
        }
        part.outline().globalInputs().forEach(this::checkGlobalTable);

        part.outputs().stream()
                .filter(review.graph::isInLoop)
                .forEach(topic ->
                        addObstacle("topic." + topic, "it is part of a loop, whose first records would be lost"));
    }

    /** A global table is loaded before the first event, so a replay cannot repeat the order of its changes. */
    private void checkGlobalTable(String topic) {
        if (renewed.contains(topic) || review.canBeWrittenAgain(topic)) {
            return;
        }
        int changed = review.topic(topic).changedRows();
        if (changed > 0) {
            addObstacle(
                    "topic." + topic,
                    changed + " of its rows have changed, and a global table would apply that to all earlier events");
        }
    }

    private void checkSink(Part sink) {
        Replacement target = restarts.target(sink);
        if (target.kind() == Replacement.Kind.IMPOSSIBLE && hasRunBefore(sink)) {
            obstacles.add(new Obstacle(sink.toString(), target.text(), false));
        } else if (effects().repeats(sink) && hasRunBefore(sink)) {
            addObstacle(
                    sink.toString(), "it would send the results again, because the offsets of their input are unknown");
        }
    }

    /** Other programs have read the topics that are emptied, or have announced that they write them. */
    private void checkOthers() {
        if (renewed.isEmpty()) {
            return;
        }
        String id = review.request.pipelineId();
        Set<String> others = new TreeSet<>(cluster.admin().groups().keySet());
        review.graph.parts().forEach(part -> others.remove(part.group(id)));
        review.removed().forEach(part -> others.remove(part.group(id)));
        Map<String, Set<String>> announced =
                TopologyOutline.announcedOutputs(cluster.logClient(), (writer, topic) -> renewed.contains(topic));
        for (String group : others) {
            cluster.topicsReadByOther(group).stream()
                    .filter(renewed::contains)
                    .forEach(
                            topic -> addObstacle("topic." + topic, "group " + group + " would read its records again"));
            announced.getOrDefault(group, Set.of()).stream()
                    .filter(emptied()::contains)
                    .forEach(topic ->
                            addObstacle("topic." + topic, "the results of application " + group + " would be lost"));
        }
    }

    private void addObstacle(String name, String reason) {
        obstacles.add(new Obstacle(name, reason, true));
    }

    // ---------------------------------------------------------------- the targets of sinks

    /** A renamed part has done nothing itself, but has a reason that stems from its predecessor. */
    private boolean hasRunBefore(Part part) {
        return review.hasResults(part)
                || review.has(part, cause -> cause == Cause.CHANGED || cause == Cause.STALE || cause == Cause.CONFLICT);
    }

    /** Returns true if a part still has results of its earlier version after the recalculation. */
    boolean keepsOldResults(Part part) {
        if (part.isApplication()) {
            return part.hasUnknownOutputs() && hasRunBefore(part);
        }
        return part.isSink()
                && restarts.target(part).kind() == Replacement.Kind.FOREIGN
                && hasRunBefore(part)
                && !Recipient.isRecipient(part, review);
    }

    // ---------------------------------------------------------------- the result

    /** Returns true if a start would still be refused afterwards, because the user has not decided about an edited feed. */
    boolean leavesEditedFeed() {
        return !review.editedFeeds().stream().allMatch(restarts::contains);
    }

    /** Returns the parts that start again, in the order of the pipeline. */
    List<Part> parts() {
        return review.graph.parts().stream().filter(restarts::contains).toList();
    }

    Restarts restarts() {
        return restarts;
    }

    Effects effects() {
        Effects known = effects;
        effects = known != null ? known : new Effects(review, renewed);
        return effects;
    }

    /** Returns the topics that are deleted and created again. */
    Set<String> emptied() {
        check();
        Set<String> emptied = new TreeSet<>(renewed);
        emptied.removeAll(rewritten);
        return emptied;
    }

    /** Returns the topics in which sources replace some records, and others stay. */
    Set<String> rewritten() {
        check();
        return rewritten;
    }

    Rereads rereads() {
        return check();
    }

    /** @param allowed the names of the obstacles that the user allows */
    Recalculation describe(Set<String> allowed) {
        check();
        return new Recalculation(
                review.differences((part, cause) -> restarts.contains(part) && isCause.test(part, cause)),
                parts().stream().map(this::step).toList(),
                obstacles.stream()
                        .filter(each -> !(each.canBeAllowed() && allowed.contains(each.name())))
                        .toList());
    }

    private Step step(Part part) {
        String reads = String.join(", ", new TreeSet<>(part.inputs()));
        String writes = String.join(", ", new TreeSet<>(part.outputs()));
        return switch (part.kind()) {
            case SOURCE ->
                new Step(
                        "read again",
                        part.toString(),
                        review.input(part).isPresent() ? check().describe(part) : "what its origin still has");
            case APPLICATION ->
                new Step(
                        "recalculate",
                        part.toString(),
                        "reads " + reads + " with empty state" + (writes.isEmpty() ? "" : ", and replaces " + writes));
            case SINK ->
                new Step(
                        restarts.replacesTarget(part) ? "replace" : "continue",
                        part.toString(),
                        effects().skips(part)
                                ? "gets no results of the input that has been processed"
                                : restarts.target(part).text());
        };
    }
}
