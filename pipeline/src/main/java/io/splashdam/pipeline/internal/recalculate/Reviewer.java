package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.PipelinePlan.Storage;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.StartChecks;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reviews a stopped pipeline, and recalculates or accepts its results. Used by one thread.
 */
final class Reviewer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Reviewer.class);

    /** How long the sessions of killed instances are waited for, as in a reset. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final PipelineInstance instance;
    private final Fingerprints fingerprints;
    private final LogClient logClient;

    private @Nullable Review review;
    private @Nullable StoredPipeline pipeline;

    Reviewer(PipelineInstance instance, Fingerprints fingerprints) {
        this.instance = instance;
        this.fingerprints = fingerprints;

        // A consumer waits for its last fetch when it is closed.
        this.logClient = instance.logClient().withSettings(Map.of("fetch.max.wait.ms", 10));
        logClient.retain();
    }

    /** Lets each renamed source continue where it was. */
    void adoptRenamedSources() {
        while (RenamedSources.adopt(review(), pipeline().records())) {
            forget();
        }
    }

    /** Returns the same review until {@link #forget} is called. */
    Review review() {
        if (review == null) {
            review = ReviewReader.read(pipeline(), fingerprints);
        }
        return review;
    }

    /** Returns the log that belongs to the {@link #review}. */
    StoredPipeline pipeline() {
        if (pipeline == null) {
            pipeline = new StoredPipeline(Request.of(logClient, instance.definition(), TIMEOUT, log::info));
        }
        return pipeline;
    }

    /** Must be called when the log has changed. */
    void forget() {
        review = null;
        pipeline = null;
    }

    /**
     * Adds the applications whose state does not fit, and the writers of topics that lack their declared partitions. So nothing is
     * deleted for a version that cannot start.
     */
    private Review reviewWithConflicts() {
        if (review().has(cause -> cause == Cause.UNFINISHED)) {
            return review();
        }
        PartGraph graph = review().graph();
        Set<String> ids = new StartChecks(instance).conflicts();
        Review checked = review().withConflict(
                        graph.parts(part -> part.isApplication() && ids.contains(part.id())),
                        "its topology does not match its state");
        for (TopicDefinition topic : graph.topics()) {
            Optional<String> wrong = pipeline().wrongPartitions(topic.name());
            if (wrong.isPresent()) {
                checked = checked.withConflict(graph.writersOf(topic.name()), wrong.get());
            }
        }
        return checked;
    }

    /** Returns what a bounded run would do, and what a recalculation would do. Changes nothing. */
    PipelinePlan plan(Predicate<Cause> isCause, Set<String> allowed) {
        Optional<PipelineException> ofRename = new RenamedPipeline(review(), pipeline()).refusalOfStart();
        if (ofRename.isPresent()) {
            return new PipelinePlan(
                    List.of(), List.of(), Recalculation.NONE, false, Storage.NONE, List.of(), ofRename.get());
        }
        Review review = reviewWithConflicts();
        Recalculation onChange = review.editedFeeds().isEmpty()
                ? planOnChange(review, isCause, allowed).describe(allowed)
                : Recalculation.NONE;
        boolean isAutomatic = !onChange.steps().isEmpty();
        Recalculation possible = isAutomatic
                ? onChange
                : RecalculationPlan.ofCommand(review, pipeline(), Choices.onlyAllowing(allowed))
                        .describe(allowed);
        var shown = new Recalculation(review.differences(any -> true), possible.steps(), possible.obstacles());
        if (isAutomatic) {
            // The present state is about to be deleted, so it says nothing about the start.
            PipelineException refusal = onChange.obstacles().isEmpty() ? null : Refusals.impossible(onChange, Set.of());
            return new PipelinePlan(List.of(), List.of(), shown, refusal == null, Storage.NONE, List.of(), refusal);
        }
        PipelinePlan start = new StartChecks(instance).plan();
        RuntimeException refusal =
                start.refusal() == null && review.isBlocked() ? Refusals.blocked(review, false) : start.refusal();
        return new PipelinePlan(start.applications(), start.states(), shown, false, Storage.NONE, List.of(), refusal);
    }

    /** Returns true if a bounded run has to recalculate even without {@code recalculate.on.change}. Skips the checks of a start. */
    boolean hasWorkForEachRun() {
        return !RecalculationPlan.ofRun(review(), pipeline(), cause -> false)
                .parts()
                .isEmpty();
    }

    /**
     * Returns what a bounded run recalculates by itself. An obstacle to counting late records does not block an edit.
     *
     * @param isCause selects the causes besides the edits of mirrors
     */
    RecalculationPlan planOnChange(Review review, Predicate<Cause> isCause, Set<String> allowed) {
        var plan = RecalculationPlan.ofRun(review, pipeline(), isCause);
        boolean hasLosses = review.has(isCause.and(cause -> cause == Cause.DROPPED));
        return hasLosses && !plan.describe(allowed).obstacles().isEmpty()
                ? RecalculationPlan.ofRun(review, pipeline(), isCause.and(Cause::isEdit))
                : plan;
    }

    /**
     * Executes a plan unless it has obstacles, which the result then contains.
     *
     * @param planner is called again after the election, because another instance may have done the work meanwhile
     */
    Recalculation recalculate(Function<Review, RecalculationPlan> planner, Set<String> allowed)
            throws InterruptedException {
        if (isUpToDate(planner)) {
            return Recalculation.NONE;
        }
        try (Election election = awaitElection(instance, logClient)) {
            forget();
            return executeIfStopped(planner.apply(reviewWithConflicts()), allowed);
        } finally {
            forget();
        }
    }

    /** Waits until no other instance works on a recalculation. Returns null if the log has no elections. */
    static @Nullable Election awaitElection(PipelineInstance instance, LogClient logClient)
            throws InterruptedException {
        Election election = logClient.election(instance.definition().id() + "-recalculation");
        try {
            instance.await(() -> election == null || election.role() == Election.Role.ACTIVE);
            return election;
        } catch (InterruptedException | RuntimeException e) {
            try (election) {
                throw e;
            }
        }
    }

    /** Saves the usual start an election. */
    private boolean isUpToDate(Function<Review, RecalculationPlan> planner) {
        try {
            return planner.apply(reviewWithConflicts()).parts().isEmpty();
        } catch (LogAccessFailure | StartFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            // Another instance may be deleting the topics. Otherwise the next review fails in the same way.
            return false;
        }
    }

    private Recalculation executeIfStopped(RecalculationPlan plan, Set<String> allowed) throws InterruptedException {
        if (plan.leavesEditedFeed()) {
            throw Refusals.blocked(plan.review, false);
        }
        Recalculation described = plan.describe(allowed);
        if (described.steps().isEmpty() || !described.obstacles().isEmpty()) {
            return described;
        }
        try {
            Recalculator.awaitStopped(plan);
        } catch (PipelineException e) {
            var running = new Obstacle("pipeline", String.valueOf(e.getMessage()), false);
            return new Recalculation(described.differences(), described.steps(), List.of(running));
        }
        List<Obstacle> undelivered = plan.effects().deliver(instance).stream()
                .filter(each -> !allowed.contains(each.name()))
                .toList();
        if (!undelivered.isEmpty()) {
            return new Recalculation(described.differences(), described.steps(), undelivered);
        }
        log.info("Pipeline {} recalculates {}", instance.definition().id(), described.parts());
        Recalculator.execute(plan, instance);
        return described;
    }

    @Override
    public void close() {
        logClient.close();
    }
}
