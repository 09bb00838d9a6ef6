package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.order.Promise;
import io.splashdam.streams.engine.order.PromiseQueue;
import io.splashdam.streams.engine.order.UpstreamProgress;
import io.splashdam.streams.engine.order.UpstreamProgress.Committed;
import io.splashdam.streams.engine.order.UpstreamProgress.Input;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.engine.plan.order.Lineage;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.task.CallMarks;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the log how far the writers of a thread's inputs are, while records wait for them; see {@link PromiseQueue}. A round
 * reads the committed offsets of all upstream tasks, and then the ends of their topics.
 *
 * <p>Owned by the stream thread, which never waits for a round. One round at a time runs on another thread, and owns the
 * fields that only {@link #read} uses.
 */
final class WriterProgress {
    private static final Logger log = LoggerFactory.getLogger(WriterProgress.class);

    // The pause between two rounds is a quarter of the time for which nothing has been processed, within these bounds.
    private static final long MIN_PAUSE_MS = 2;
    private static final long MAX_PAUSE_MS = 100;

    /** The upper bound while no record waits and the writers commit nothing. */
    private static final long MAX_IDLE_PAUSE_MS = 1_000;

    /** The stream thread passes each result to all lanes, so the pause grows with their number. */
    private static final int LANES_PER_PAUSE_MS = 200;

    /** The pause while the thread has other records to process. */
    private static final long BUSY_PAUSE_MS = 50;

    /**
     * Writers have a backlog if they need longer than this for the input that a round has seen. Frequent rounds would only take CPU time from
     * them. The number of unread records says little, because a record of a packed exchange has hundreds of rows.
     */
    private static final long BACKLOG_MS = 4 * MAX_PAUSE_MS;

    /** If the ends take longer, a topic may have been deleted. */
    private static final int ENDS_TIMEOUT_MS = 1_000;

    /** The topics of other applications may grow, and retention may delete their first records. */
    private static final long PARTITION_COUNTS_AGE_MS = 10_000;

    /** A writer is checked for a stop only after this time without progress, so that other rounds need no further request. */
    private static final long STOP_CHECK_AFTER_MS = 1_000;

    private final TaskPlan plan;
    private final LogClient logClient;
    private final InputContext context;
    private Executor executor = Runnable::run;
    private Runnable wakeup = () -> {};
    private @Nullable CompletableFuture<Result> running;
    private Fills fills = Fills.NONE;
    private long endedMs;
    private long activeMs;
    private long changedMs;
    private int lastCommitsHash;
    private int laneCount;
    private boolean isFailing;
    private boolean haveWritersBacklog;
    private long finishedRound;

    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Map<TopicPartition, Long> beginningOffsets = new HashMap<>();
    private final UpstreamProgress upstream;
    private final Map<Input, Stall> stalls = new HashMap<>();
    private final StoppedWriters stoppedWriters;
    private Set<String> stopped = Set.of();
    private long countedAtMs;

    /** The ends of the writers' inputs in an earlier round. They are replaced when the writers have reached them. */
    private Map<TopicPartition, Long> earlierEnds = Map.of();

    private long earlierEndsAtMs;

    private record Stall(long offset, long sinceMs) {}

    /** A topic of the log, and the sub-topology that merges its writers. */
    private record Merged(String topic, Vertex reader, List<Vertex> writers) {}

    /**
     *  @param promises by topic and writer
     */
    private record Result(
            long round,
            int commitsHash,
            boolean haveWritersBacklog,
            Map<TopicPartition, Long> ends,
            Map<String, Map<Long, Promise>> promises) {}

    WriterProgress(TaskPlan plan, LogClient logClient, InputContext context) {
        this.plan = plan;
        this.logClient = logClient;
        this.context = context;
        this.upstream = new UpstreamProgress(plan.order(), plan.upstreamTasks());
        this.stoppedWriters = new StoppedWriters(plan, logClient);
    }

    void attach(Executor reader, Runnable onResult) {
        executor = reader;
        wakeup = onResult;
    }

    void awaitFills(Fills awaited) {
        fills = awaited;
    }

    /** Called when records have arrived or have been processed. */
    void onActivity() {
        activeMs = context.nowMs();
        changedMs = activeMs;
    }

    /** Returns the last round whose promises the queues have. */
    long finishedRound() {
        return finishedRound;
    }

    /** Returns the time until the next round may begin, in milliseconds. */
    long dueInMs(boolean isBusy, boolean isWaiting) {
        long nowMs = context.nowMs();
        long idleMs = isWaiting ? 0 : Math.min(MAX_IDLE_PAUSE_MS, Math.abs(nowMs - changedMs) / 4);
        long pauseMs = pauseMs(isBusy, nowMs) + laneCount / LANES_PER_PAUSE_MS;
        return running != null ? Long.MAX_VALUE : Math.max(0, Math.max(idleMs, pauseMs) - Math.abs(nowMs - endedMs));
    }

    private long pauseMs(boolean isBusy, long nowMs) {
        if (isBusy || isFailing) {
            return BUSY_PAUSE_MS;
        }
        return haveWritersBacklog
                ? MAX_PAUSE_MS
                : Math.max(MIN_PAUSE_MS, Math.min(MAX_PAUSE_MS, Math.abs(nowMs - activeMs) / 4));
    }

    /** Begins a round for those of the queues that need promises. */
    void begin(Collection<RecordQueue> queues) {
        List<RecordQueue> asking = queues.stream()
                .filter(queue -> queue.lanes().stream().anyMatch(Lane::needsPromises))
                .toList();
        Set<TopicPartition> own = asking.stream().map(RecordQueue::partition).collect(Collectors.toSet());
        Set<Merged> merged = asking.stream()
                .map(queue -> new Merged(
                        queue.partition().topic(),
                        plan.order().vertex(queue.task().id().subtopology()),
                        plan.order().awaitedWriters(queue.topic())))
                .filter(each -> !each.writers.isEmpty())
                .collect(Collectors.toSet());
        laneCount = asking.stream().mapToInt(queue -> queue.lanes().size()).sum();
        long round = context.beginRound();
        long nowMs = context.nowMs();
        running = CompletableFuture.supplyAsync(() -> read(round, own, merged, nowMs), executor);
        var _ = running.whenComplete((result, failure) -> wakeup.run());
    }

    /** Passes the result of a round to the queues, if there is one. */
    void finish(Collection<RecordQueue> queues) {
        CompletableFuture<Result> done = running;
        if (done == null || !done.isDone()) {
            return;
        }
        running = null;
        endedMs = context.nowMs();
        try {
            Result result = done.join();

            for (RecordQueue queue : queues) {
                Long end = result.ends.get(queue.partition());
                if (end != null) {
                    queue.onRound(
                            result.round,
                            end,
                            result.promises.getOrDefault(queue.partition().topic(), Map.of()));
                }
            }

            finishedRound = result.round;
            changedMs = result.commitsHash == lastCommitsHash ? changedMs : endedMs;
            lastCommitsHash = result.commitsHash;
            haveWritersBacklog = result.haveWritersBacklog;
            isFailing = false;
        } catch (CompletionException e) {
            if (!isFailing) {
                log.warn("Records wait, because the progress of their writers cannot be read: {}", e.getMessage());
            }
            isFailing = true;
        }
    }

    private Result read(long round, Set<TopicPartition> own, Set<Merged> merged, long nowMs) {
        if (!fills.areFinished(logClient)) {
            // The offsets of a writer do not show that it still has the rows of a table to send.
            return new Result(round, 0, false, Map.of(), Map.of());
        }
        Map<String, Set<String>> topics = upstream.topics(merged.stream().flatMap(each -> each.writers.stream()));
        Map<Input, Committed> commits = new HashMap<>();
        Map<TopicPartition, LogClient.Commit> read = new HashMap<>();
        topics.forEach((id, ofApplication) -> logClient.latestCommits(id).forEach((partition, commit) -> {
            if (ofApplication.contains(partition.topic())) {
                read.put(partition, commit);
                CommitMetadata metadata = CommitMetadata.decode(commit.metadata());
                WaitingRecords.Summary calls = CallMarks.of(metadata);
                commits.put(
                        new Input(id, partition),
                        new Committed(
                                commit.offset(),
                                metadata.partitionTimeMs(),
                                MergeState.promisedBy(metadata),
                                MergeState.reachedBy(metadata),
                                Lineage.of(metadata),
                                (calls != null
                                                && (calls.isOrdered()
                                                        || plan.order().isFound(id)))
                                        || PostponedSteps.areLeft(metadata)));
            }
        }));
        if (Math.abs(nowMs - countedAtMs) > PARTITION_COUNTS_AGE_MS) {
            countedAtMs = nowMs;
            beginningOffsets.clear();
            partitionCounts.clear();
        }
        Map<TopicPartition, Long> ends =
                readEnds(own, topics.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        topics.forEach((id, ofApplication) -> ends.forEach((partition, end) -> {
            if (end > 0 && ofApplication.contains(partition.topic())) {
                commits.computeIfAbsent(new Input(id, partition), any -> atBeginning(partition));
            }
        }));
        commits.replaceAll(
                (input, commit) -> skipIfStalled(input, commit, ends.getOrDefault(input.partition(), 0L), nowMs));
        // A writer that is still stopped after the ends have been read has no new records before these ends.
        stopped = stoppedWriters.among(mayHaveStopped(commits, ends, nowMs), nowMs);
        upstream.advance(new UpstreamProgress.Round(round, commits, ends, stopped));
        Map<String, Map<Long, Promise>> promises = new HashMap<>();
        merged.forEach(each -> promises.put(each.topic, upstream.promises(each.topic, each.reader)));
        // A queue of a task that has arrived since then has other writers.
        Map<TopicPartition, Long> ownEnds = new HashMap<>();
        own.forEach(partition -> ownEnds.put(partition, ends.getOrDefault(partition, 0L)));

        return new Result(round, read.hashCode(), checkBacklog(commits, ends, nowMs), ownEnds, promises);
    }

    /** Returns true if the writers have a backlog. Leaves out stopped writers, because the records of the others do not wait for them. */
    private boolean checkBacklog(Map<Input, Committed> commits, Map<TopicPartition, Long> ends, long nowMs) {
        boolean isBehind = commits.entrySet().stream()
                .filter(each -> !stopped.contains(each.getKey().applicationId()))
                .anyMatch(each -> each.getValue().offset()
                        < earlierEnds.getOrDefault(each.getKey().partition(), 0L));
        if (!isBehind) {
            earlierEnds = ends;
            earlierEndsAtMs = nowMs;
        }
        return nowMs - earlierEndsAtMs > BACKLOG_MS;
    }

    /** Ignores the unread input of a found writer that does not advance, also for tasks that wait for it indirectly. */
    private Committed skipIfStalled(Input input, Committed commit, long end, long nowMs) {
        if (commit.offset() >= end || !plan.order().isFound(input.applicationId())) {
            return commit;
        }
        return stalledMs(input, commit, nowMs) < Chain.MAX_WAIT_MS
                ? commit
                : new Committed(
                        end, commit.partitionTimeMs(), commit.state(), commit.reached(), commit.lineage(), false);
    }

    /** Returns the applications that were stopped in the last round, and those whose unfinished input does not advance. */
    private Set<String> mayHaveStopped(Map<Input, Committed> commits, Map<TopicPartition, Long> ends, long nowMs) {
        Set<String> ids = new HashSet<>(stopped);
        commits.forEach((input, commit) -> {
            if (commit.isBefore(ends.getOrDefault(input.partition(), 0L))
                    && plan.order().isFound(input.applicationId())
                    && stalledMs(input, commit, nowMs) >= STOP_CHECK_AFTER_MS) {
                ids.add(input.applicationId());
            }
        });
        return ids;
    }

    private long stalledMs(Input input, Committed commit, long nowMs) {
        Stall stall = stalls.merge(
                input, new Stall(commit.offset(), nowMs), (old, now) -> old.offset == now.offset ? old : now);
        return nowMs - stall.sinceMs;
    }

    private Map<TopicPartition, Long> readEnds(Set<TopicPartition> own, Set<String> upstreamTopics) {
        try {
            return logClient.logEndOffsets(existing(own, upstreamTopics), ENDS_TIMEOUT_MS);
        } catch (RuntimeException e) {
            partitionCounts.clear();
            return logClient.logEndOffsets(existing(own, upstreamTopics));
        }
    }

    private Set<TopicPartition> existing(Set<TopicPartition> own, Set<String> upstreamTopics) {
        Set<TopicPartition> partitions = new HashSet<>(own);
        partitions.removeIf(partition -> partitionCount(partition.topic()) < 0);
        for (String topic : upstreamTopics) {
            IntStream.range(0, partitionCount(topic))
                    .forEach(number -> partitions.add(new TopicPartition(topic, number)));
        }
        return partitions;
    }

    /** A missing topic is looked for again, because another application may create its repartition topics later. */
    private int partitionCount(String topic) {
        return partitionCounts.compute(
                topic, (any, known) -> known != null && known > 0 ? known : logClient.partitionCount(topic));
    }

    private Committed atBeginning(TopicPartition partition) {
        return new Committed(
                beginningOffsets.computeIfAbsent(partition, logClient::beginningOffset),
                WatermarkInput.NONE,
                MergeState.NONE,
                Position.FIRST,
                Lineage.NONE,
                false);
    }
}
