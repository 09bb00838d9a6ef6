package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.Recalculation.Obstacle;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the {@link Cut} while the live version may be writing. Each of its parts is read from the log, and none depends on a wait. Used once,
 * by one thread.
 *
 * <pre>
 *   at rest      settled ─► commits ─► complete
 *   otherwise    settled ─► commits ─► arrived input ─► all stages have passed it ─► later commits ─► complete
 * </pre>
 */
final class CutReader {
    private final PreviewPlan plan;
    private final LiveLog live;
    private final Watch watch;
    private final LiveProgress progress;

    /**
     * Holds what the live log has shown without a wait.
     *
     * @param commits include the transactions of all settled results
     * @param isAtRest true if the commits account for exactly the results between the two ends
     */
    private record Reading(
            Map<String, List<Long>> settled,
            Commits commits,
            Map<String, List<Long>> complete,
            Map<String, List<Long>> processed,
            List<Lag> lags,
            boolean isAtRest) {}

    CutReader(PreviewPlan plan, LiveLog live, Watch watch) {
        this.plan = plan;
        this.live = live;
        this.watch = watch;
        this.progress = new LiveProgress(plan, live, watch);
    }

    Cut read() throws InterruptedException {
        Reading first = readOnce();
        if (first.isAtRest || !isRunning()) {
            return atCommits(first);
        }
        watch.begin("waiting for the live version");
        // Tasks that commit apart are at different times, so a replay of only their input would have another order than
        // the live one.
        Map<String, List<Long>> arrived = progress.logEnds(first.processed.keySet());
        if (progress.awaitPassed(arrived, first.commits)) {
            Commits later = progress.commits();
            return toCut(first, arrived, later, progress.logEnds(plan.resultNames()), List.of());
        }
        // A part is paused or stuck.
        Reading last = readOnce();
        return last.isAtRest || !last.lags.isEmpty() ? atCommits(last) : read();
    }

    private Reading readOnce() throws InterruptedException {
        Map<String, List<Long>> betweenBefore = progress.logEnds(progress.topicsBetween(progress.commits()));
        Map<String, List<Long>> settled = new HashMap<>();
        plan.resultNames().forEach(topic -> settled.put(topic, Chain.ends(live.client(), topic)));
        List<Lag> lags = new ArrayList<>(awaitCommitsOfSettled());
        Commits commits = progress.commits();
        Map<String, List<Long>> complete = progress.logEnds(plan.resultNames());
        Map<String, List<Long>> processed = Chain.byTopic(live.client(), plan.inputs(), commits.greatest());
        Map<String, List<Long>> between = progress.logEnds(progress.topicsBetween(commits));
        lags.addAll(progress.lags(commits, processed));
        lags.addAll(progress.lags(commits, between));
        lags.addAll(progress.unfinished(commits));
        return new Reading(
                settled, commits, complete, processed, lags, lags.isEmpty() && between.equals(betweenBefore));
    }

    /** On a cluster, the results of a transaction can be visible before its offsets. Without transactions, they always are. */
    private List<Lag> awaitCommitsOfSettled() throws InterruptedException {
        plan.liveIds().forEach(live.client()::committedOffsets);
        if (plan.graph().applications().stream().allMatch(each -> each.outline().isExactlyOnce()) || !isRunning()) {
            return List.of();
        }
        Map<String, List<Long>> arrived = progress.logEnds(plan.inputs());
        return progress.awaitPassed(arrived, progress.commits())
                ? List.of()
                : progress.lags(progress.commits(), arrived);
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

    private Cut atCommits(Reading reading) {
        return toCut(reading, reading.processed, reading.commits, reading.complete, reading.lags);
    }

    private Cut toCut(
            Reading reading,
            Map<String, List<Long>> processed,
            Commits later,
            Map<String, List<Long>> complete,
            List<Lag> lags) {
        LogClient log = live.client();
        Map<String, List<Long>> inputs = new TreeMap<>(processed);
        // Global tables have no offsets, and the live version may lack an input.
        plan.inputs().forEach(topic -> inputs.computeIfAbsent(topic, any -> Chain.ends(log, topic)));
        Map<String, ResultEnds> results = new HashMap<>();
        complete.forEach((topic, ends) -> results.put(
                topic, new ResultEnds(log.topicId(topic), Objects.requireNonNull(reading.settled.get(topic)), ends)));
        return new Cut(
                inputs,
                processed.keySet(),
                reading.commits.times(log, later),
                reading.commits.clocks(log),
                ClosedWindows.areClosedAt(
                        processed, new PipelineRecords(log, plan.graph().id())),
                results,
                lags.stream()
                        .filter(lag -> lag.hasWork(log))
                        .map(lag -> new Obstacle(
                                "topic." + lag.topic(),
                                "the live application " + lag.applicationId()
                                        + " has yet to process some of its records, whose results would count as differences;"
                                        + " let it catch up first",
                                true))
                        .toList());
    }
}
