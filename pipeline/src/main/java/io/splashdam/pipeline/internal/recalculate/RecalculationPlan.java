package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.ResetReport.Step;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plans a recalculation. It changes nothing. Used by one thread.
 *
 * <pre>
 *   Review ─► Restarts: parts and renewed topics ─► Rereads: a topic is emptied or rewritten ─► Obstacles
 * </pre>
 */
final class RecalculationPlan {

    final Review review;
    final StoredPipeline pipeline;

    private final BiPredicate<Part, Cause> isCause;
    private final Predicate<Part> isChosen;
    private final Restarts restarts;

    // These are found when they are first needed, because reading the origins of the sources takes long.
    private @Nullable Rereads rereads;
    private @Nullable Effects effects;
    private @Nullable Set<String> rewritten;

    /**
     * @param isCause selects the reasons for which parts start again
     * @param isChosen selects further parts
     */
    private RecalculationPlan(
            Review review, StoredPipeline pipeline, BiPredicate<Part, Cause> isCause, Predicate<Part> isChosen) {
        this.review = review;
        this.pipeline = pipeline;

        this.isCause = isCause;
        this.isChosen = isChosen;
        this.restarts = new Restarts(
                review,
                pipeline,
                review.graph().parts(part -> isChosen.test(part) || (hasCause(part) && startsAgainUnnamed(part))));
    }

    /**
     * Returns what a bounded run recalculates by itself. It always follows its mirrors, and finishes an interrupted
     * recalculation.
     *
     * @param isCause selects further causes
     */
    static RecalculationPlan ofRun(Review review, StoredPipeline pipeline, Predicate<Cause> isCause) {
        return new RecalculationPlan(
                review,
                pipeline,
                (part, cause) ->
                        isCause.test(cause) || cause == Cause.UNFINISHED || (review.isMirror(part) && cause.isEdit()),
                part -> false);
    }

    /** Returns the plan of the command {@code recalculate}, or throws a {@link PipelineException} if it names an unfit source. */
    static RecalculationPlan ofCommand(Review review, StoredPipeline pipeline, Choices choices) {
        Set<Part> named =
                choices.reread().stream().map(name -> sourceNamed(name, review)).collect(Collectors.toSet());
        return new RecalculationPlan(
                review,
                pipeline,
                (part, cause) -> cause != Cause.KEPT,
                part -> named.contains(part) || (choices.includesAll() && isFirstOfAll(part, review)));
    }

    /** The parts behind an application start again with it. Without applications, the results are only in the targets. */
    private static boolean isFirstOfAll(Part part, Review review) {
        return review.graph().applications().isEmpty()
                ? part.sink() instanceof ReplacingSinkConnector
                : part.isApplication();
    }

    private static Part sourceNamed(String name, Review review) {
        List<Part> sources = review.graph().parts(Part::isSource);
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

    // ---------------------------------------------------------------- parts

    /** Returns the parts that start again, in the order of the pipeline. */
    List<Part> parts() {
        return review.graph().parts(restarts::contains);
    }

    /** Returns true if the user lets applications start again whatever has changed. */
    boolean hasChosenApplication() {
        return review.graph().applications().stream().anyMatch(isChosen);
    }

    Restarts restarts() {
        return restarts;
    }

    Rereads rereads() {
        if (rereads == null) {
            rereads = new Rereads(
                    review,
                    pipeline,
                    parts().stream()
                            .filter(part -> review.input(part).isPresent())
                            .toList());
        }
        return rereads;
    }

    Effects effects() {
        if (effects == null) {
            effects = new Effects(review, pipeline, restarts.renewedTopics());
        }
        return effects;
    }

    /** Returns true if a start would still be refused afterwards, because the user has not decided about an edited feed. */
    boolean leavesEditedFeed() {
        return !review.editedFeeds().stream().allMatch(restarts::contains);
    }

    /** A renamed part has done nothing itself, but has a reason that stems from its predecessor. */
    boolean hasRunBefore(Part part) {
        return review.hasResults(part)
                || review.has(part, cause -> cause == Cause.CHANGED || cause == Cause.STALE || cause == Cause.CONFLICT);
    }

    /** Returns true if an application has results of earlier code, and the user has not asked to apply the present code to them. */
    boolean appliesChangeUnasked(Part application) {
        Provenance entry = review.entry(application);
        return (entry.has(Cause.CHANGED) || entry.has(Cause.ACCEPTED))
                && !entry.has(Cause.UNFINISHED)
                && !isCause.test(application, Cause.CHANGED);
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

    // ---------------------------------------------------------------- topics

    /** Returns the topics that are deleted and created again. */
    Set<String> emptied() {
        Set<String> emptied = new TreeSet<>(restarts.renewedTopics());
        emptied.removeAll(rewritten());
        return emptied;
    }

    /** Returns the topics in which sources replace some records, and others stay. The first call must precede any change of the log. */
    Set<String> rewritten() {
        if (rewritten == null) {
            rewritten = restarts.renewedTopics().stream()
                    .filter(this::isRewritten)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return rewritten;
    }

    private boolean isRewritten(String topic) {
        if (!isInput(topic) || review.graph().writersOf(topic).stream().anyMatch(this::emptiesItsTopics)) {
            return false;
        }
        return !rereads().replacesAll(topic) || needsItsOrder(topic);
    }

    /** Returns true if a topic exists, and only sources write it. */
    boolean isInput(String topic) {
        return pipeline.logClient().partitionCount(topic) > 0 && review.graph().isWrittenOnlyBy(topic, Part::isSource);
    }

    /** Returns true for a source that starts again, and whose origin cannot be compared with its topics, such as a plugin. */
    boolean emptiesItsTopics(Part source) {
        return restarts.contains(source) && review.input(source).isEmpty();
    }

    /** Returns true if it matters when the records of a topic arrived: for the rows that they met, or for the results that were sent. */
    boolean needsItsOrder(String topic) {
        return effects().hasBoundaryIn(topic)
                || review.inputKinds().lookedUpBy(topic).stream().anyMatch(rows -> !review.canBeWrittenAgain(rows));
    }

    // ---------------------------------------------------------------- the description

    /** @param allowed the names of the obstacles that the user allows */
    Recalculation describe(Set<String> allowed) {
        return new Recalculation(
                review.differences((part, cause) -> restarts.contains(part) && isCause.test(part, cause)),
                parts().stream().map(this::step).toList(),
                Obstacles.of(this).stream()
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
                        review.input(part).isPresent() ? rereads().describe(part) : "what its origin still has");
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
                                ? "does not get the results of processed input again"
                                : restarts.target(part).text());
        };
    }
}
