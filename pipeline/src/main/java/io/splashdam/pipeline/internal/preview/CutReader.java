package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.UnknownApplication;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.preview.Cut.ResultEnds;
import io.splashdam.pipeline.internal.preview.LiveProgress.Lag;
import io.splashdam.pipeline.internal.recalculate.Chain;
import io.splashdam.pipeline.internal.recalculate.ClosedWindows;
import io.splashdam.pipeline.internal.recalculate.Commits;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the {@link Cut} while the live version may be writing. It notes the ends of the results before the cut, and again when all stages
 * have passed it. Used once, by one thread.
 *
 * <pre>
 *   results that follow their input                settled ─► cut ─► passed ─► complete
 *   results that wait for event time    settled ─► wait ────► cut ─► two waits ─► passed ─► complete
 * </pre>
 */
final class CutReader {
    private static final int MAX_WAITS_FOR_HOLD = 3;

    private final PreviewPlan plan;
    private final LiveLog live;
    private final Watch watch;
    private final LiveProgress progress;
    private final Set<String> prompt;
    private final Set<String> waiting;
    private final Duration wait;

    // The parts of the cut that have been found so far.
    private final Map<String, List<Long>> settled = new HashMap<>();
    private final Map<String, List<Long>> complete = new HashMap<>();
    private Map<String, List<Long>> processed = Map.of();
    private Map<String, Long> heldMs = Map.of();
    private List<Lag> lags = List.of();

    CutReader(PreviewPlan plan, LiveLog live, Watch watch) {
        this.plan = plan;
        this.live = live;
        this.watch = watch;
        this.progress = new LiveProgress(plan, live, watch);
        this.prompt = plan.resultNames(topic -> !topic.waitsForEventTime());
        this.waiting = plan.resultNames(ResultTopic::waitsForEventTime);
        this.wait = plan.graph().applications().stream()
                .map(each -> each.outline().waitForLateRecords())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    Cut read() throws InterruptedException {
        boolean isRunning = isRunning();
        boolean hasWaits = isRunning && !waiting.isEmpty();
        if (isRunning) {
            watch.begin("waiting for the live version");
        }
        noteSettled(waiting);
        if (hasWaits) {
            awaitEarliestHold();
        }
        Map<String, List<Long>> between = progress.logEnds(progress.topicsBetween(progress.commits()));
        noteSettled(prompt);
        Commits commits = progress.commits();
        cutAt(commits);
        if (isRunning && !isAtRest(between)) {
            cutAtArrivedInput();
        }
        if (hasWaits && lags.isEmpty()) {
            // A task takes the time of the other tasks after at most two waits.
            progress.pause(wait.multipliedBy(2));
            lags = progress.awaitPassed(processed);
            complete.putAll(progress.logEnds(waiting));
        }
        return toCut(commits);
    }

    /**
     * The replay holds all tasks at the earliest hold, which some live tasks have passed already. That hold advances within a wait,
     * but a busy task commits it later. The time is limited, because a partition may stay behind the others.
     */
    private void awaitEarliestHold() throws InterruptedException {
        Commits before = progress.commits();
        if (heldMs(before).isEmpty()) {
            return;
        }
        Map<String, Long> passedMs = new HashMap<>();
        before.byApplication()
                .values()
                .forEach(own -> own.forEach((partition, commit) -> passedMs.merge(
                        partition.topic(), commit.heldMs().orElseGet(commit::partitionTimeMs), Math::max)));
        for (int waits = 0; waits < MAX_WAITS_FOR_HOLD; waits++) {
            progress.pause(wait);
            if (heldMs(progress.commits()).entrySet().stream()
                    .allMatch(held -> held.getValue() >= passedMs.getOrDefault(held.getKey(), Long.MIN_VALUE))) {
                return;
            }
        }
    }

    private void cutAt(Commits commits) {
        complete.putAll(progress.logEnds(settled.keySet()));
        processed = Chain.byTopic(live.client(), plan.inputs(), commits.greatest());
        heldMs = heldMs(commits);
        lags = Stream.of(processed, progress.logEnds(progress.topicsBetween(commits)))
                .flatMap(ends -> progress.lags(commits, ends).stream())
                .toList();
    }

    /**
     * Returns true if the results are exactly those of the commits. On a cluster, that requires all input to be processed, because
     * the results of a transaction can be visible before its offsets.
     *
     * @param between the ends of the topics between the stages before the commits were read
     */
    private boolean isAtRest(Map<String, List<Long>> between) {
        return lags.isEmpty()
                && between.equals(progress.logEnds(between.keySet()))
                && (!live.client().hasGroups() || processed.equals(progress.logEnds(processed.keySet())));
    }

    /** Tasks that commit apart are at different times, so a replay of only their input would have another order than the live one. */
    private void cutAtArrivedInput() throws InterruptedException {
        Map<String, List<Long>> arrived = progress.logEnds(processed.keySet());
        lags = progress.awaitPassed(arrived);
        if (lags.isEmpty()) {
            processed = arrived;
            heldMs(progress.commits()).forEach((topic, timeMs) -> heldMs.merge(topic, timeMs, Math::min));
        } else {
            // The live version has a backlog, or a part is paused.
            lags = progress.awaitPassed(processed);
        }
        complete.putAll(progress.logEnds(settled.keySet()));
    }

    private boolean isRunning() {
        Request request = Request.of(live.client(), plan.definition(), Duration.ZERO, any -> {});
        Stream<Part> former = plan.liveIds().stream()
                .filter(plan.formerIds()::contains)
                .map(id -> new UnknownApplication(id, Set.of(), Set.of(), Path.of("")));
        try (var stopped = new Stopped(
                request,
                Stream.concat(plan.graph().applications().stream(), former).toList())) {
            return live.isSnapshot() || !stopped.running().isEmpty();
        }
    }

    private void noteSettled(Set<String> topics) {
        topics.forEach(topic -> settled.put(topic, Chain.ends(live.client(), topic)));
    }

    private static Map<String, Long> heldMs(Commits commits) {
        Map<String, Long> leastMs = commits.leastMs(Commit::heldMs);
        commits.leastMs(Commit::awaitedMs).forEach((topic, timeMs) -> leastMs.merge(topic, timeMs, Math::min));
        return leastMs;
    }

    private Cut toCut(Commits commits) {
        LogClient log = live.client();
        Map<String, List<Long>> inputs = new TreeMap<>(processed);
        // Global tables have no offsets, and the live version may lack an input.
        plan.inputs().forEach(topic -> inputs.computeIfAbsent(topic, any -> Chain.ends(log, topic)));
        Map<String, ResultEnds> results = new HashMap<>();
        complete.forEach((topic, ends) -> results.put(
                topic, new ResultEnds(log.topicId(topic), Objects.requireNonNull(settled.get(topic)), ends)));
        List<String> notes = lags.stream()
                .filter(lag -> Chain.count(log, lag.topic(), lag.offsets(), lag.ends()) > 0)
                .map(lag -> "the live application " + lag.applicationId() + " has yet to read records of topic "
                        + lag.topic()
                        + ", so their results count as differences; repeat the preview when it has caught up")
                .toList();
        return new Cut(
                inputs,
                processed.keySet(),
                heldMs,
                commits.clocks(log),
                ClosedWindows.areClosedAt(
                        processed, new PipelineRecords(log, plan.graph().id())),
                results,
                notes);
    }
}
