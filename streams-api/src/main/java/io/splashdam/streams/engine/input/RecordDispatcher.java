package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.CacheLoans;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.task.LocalPartitions;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.Arrivals;
import io.splashdam.streams.engine.time.GroupClock;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Passes the records that a thread has read to its tasks, one at a time and in short {@linkplain TimeSlice time slices}
 * (docs/internals/design/commits.md). It decides what is read, awaited and scanned, and the {@link SliceRunner} runs
 * the tasks.
 *
 * <pre>
 *   add ─► RecordQueue ─┐ oldest first
 *   add ─► RecordQueue ─┴─► task ─► in-memory partitions ─► task        empty at the end of each time slice
 * </pre>
 *
 * <p>Owned by the stream thread. Methods that run tasks throw an {@link OperatorFailure} if the user's code fails.
 */
public final class RecordDispatcher {
    // A partition is paused while its queue exceeds one of these: a limit for itself, and its share of the total.
    private static final long MAX_QUEUE_BYTES = 1 << 20;
    private static final long MAX_TOTAL_BYTES = 16 << 20;

    /** How long a scan waits for its records if the thread has nothing else to do. */
    private static final long SCAN_POLL_MS = 5;

    private final TimeSlice timeSlice;
    private final LocalPartitions exchanges;
    private final SliceRunner runner;
    private final InputContext context;
    private final WriterProgress writerProgress;
    private final CommittedTimes committedTimes;
    private final InputWaits waits;
    private final InputScanner scanner;
    private final OrderPlan order;
    private final long maxWaitingBytes;
    private final Map<TopicPartition, RecordQueue> queues = new LinkedHashMap<>();
    private List<ConnectedTasks> groups = List.of();
    private List<Task> tasks = List.of();
    private CacheLoans loans = new CacheLoans(List.of());
    private final List<Alignment> alignments = new ArrayList<>();

    /** The lanes for which records wait, by the first task that takes these records. As of the last {@link #prepareRead}. */
    private final Map<Task, List<Lane>> awaited = new HashMap<>();

    private boolean isPaused;

    /** The number of calls of {@link #advanceClocks}. */
    private long advances;

    /** The number of queues that have several lanes. */
    private long splitQueues;

    /** The number of queues that get records. */
    private long readQueues;

    public RecordDispatcher(
            TaskPlan plan,
            EngineConfig config,
            LogClient logClient,
            TimeSlice timeSlice,
            LocalPartitions exchanges,
            TaskMetricsRecorder metrics,
            InputContext context,
            BooleanSupplier areOutputsFull) {
        this.context = context;
        this.order = plan.order();
        this.writerProgress = new WriterProgress(plan, logClient, context);
        this.scanner = new InputScanner(config, logClient, context);
        this.waits = new InputWaits(config, plan.order());
        this.maxWaitingBytes = config.maxWaitingBytes();
        this.committedTimes = new CommittedTimes(logClient, config.applicationId(), context.applicationClock());
        this.timeSlice = timeSlice;
        this.exchanges = exchanges;
        this.runner = new SliceRunner(timeSlice, exchanges, metrics, waits, areOutputsFull);
    }

    /** Lets partitions wait for each other. Without this call, only the records that have been added are ordered. */
    public void attach(RecordSource source, Executor roundReader) {
        context.attach(source);
        source.decodeAhead(partition -> queues.get(partition) instanceof RecordQueue queue ? queue.valueCodec() : null);
        scanner.attach(roundReader, timeSlice::wakeup);
        committedTimes.attach(roundReader);
        writerProgress.attach(roundReader, timeSlice::wakeup);
    }

    /** Lets ordered records wait until all instances have filled their new stores. */
    public void awaitFills(Fills fills) {
        writerProgress.awaitFills(fills);
    }

    public void setTime(long nowMs) {
        context.setTime(nowMs);
    }

    /** Returns the modifiable queues by partition. {@link #arrange} must be called after a change. */
    public Map<TopicPartition, RecordQueue> queues() {
        return queues;
    }

    /** Sets the tasks whose records are ordered together. */
    public void arrange(
            Collection<Map<Task, SubTopology>> connected, BiConsumer<ConnectedTasks, Map<Task, SubTopology>> setClock) {
        groups.forEach(waits::end);
        tasks = connected.stream().flatMap(group -> group.keySet().stream()).toList();
        loans = new CacheLoans(
                tasks.stream().map(Task::stores).filter(Objects::nonNull).toList());
        Map<Task, List<RecordQueue>> byTask =
                queues.values().stream().collect(Collectors.groupingBy(RecordQueue::task));
        groups = connected.stream()
                .map(group -> {
                    ConnectedTasks made = new ConnectedTasks(
                            group,
                            topic -> exchanges.of(topic) != null,
                            group.size() == 1
                                    ? byTask.getOrDefault(
                                            group.keySet().iterator().next(), List.of())
                                    : queues.values(),
                            context.mayWait());
                    setClock.accept(made, group);
                    return made;
                })
                .toList();
        align(connected);

        scanner.setQueues(queues.values());
        splitQueues = queues.values().stream().filter(RecordQueue::isSplit).count();
        readQueues = queues.values().stream()
                .filter(queue -> !queue.order().isBypassed())
                .count();
    }

    /** Aligns the tasks of each sub-topology that writes positions. If waits are limited, a slow task must not delay the others. */
    private void align(Collection<Map<Task, SubTopology>> connected) {
        Set<Integer> writers = connected.stream()
                .filter(group -> group.size() == 1)
                .flatMap(group -> group.entrySet().stream())
                .filter(task -> task.getValue().sinks().stream()
                        .anyMatch(sink -> sink.topicExtractor() == null && order.hasPositions(sink.topic())))
                .map(task -> task.getKey().id().subtopology())
                .collect(Collectors.toSet());
        Map<Integer, List<ConnectedTasks>> bySubTopology = groups.stream()
                .filter(group -> group.tasks().size() == 1 && context.mayWait() && !context.limitsWaits())
                .collect(Collectors.groupingBy(
                        group -> group.tasks().iterator().next().id().subtopology()));
        alignments.clear();
        bySubTopology.forEach((subTopology, members) -> {
            if (members.size() > 1 && writers.contains(subTopology)) {
                Alignment alignment = new Alignment(members, context);
                members.forEach(member -> member.setAlignment(alignment));
                alignments.add(alignment);
            }
        });
    }

    private long maxSplitBytes() {
        long totalBytes = maxWaitingBytes > 0 ? maxWaitingBytes : InputMemory.share(EngineConfig.DEFAULT_WAITING_BYTES);
        return totalBytes / Math.max(1, splitQueues);
    }

    /** Stops the scans, and leaves the queued records to the next run. Postponed steps still run. */
    public void stopInput() {
        scanner.setQueues(List.of());
        groups.forEach(ConnectedTasks::stopInput);
    }

    /** Adds a copy of a batch to the queue of its partition. */
    public void add(SourceBatch batch) {
        RecordQueue queue = queues.get(batch.partition());
        if (queue == null) {
            throw new IllegalStateException("Expected a task for " + batch.partition() + ", but found none");
        }
        queue.add(batch, maxSplitBytes());
        writerProgress.onActivity();
    }

    /** Returns true if records have been added and not processed. */
    public boolean hasQueued() {
        return !queues.values().stream().allMatch(RecordQueue::isEmpty) || hasSteps();
    }

    private boolean hasSteps() {
        return groups.stream().anyMatch(ConnectedTasks::hasSteps);
    }

    /**
     * Returns true if records have been added and not processed, and need more than the progress of other tasks. Records
     * that wait for promises may need the next commit of this very thread.
     */
    public boolean isBusy() {
        for (ConnectedTasks group : groups) {
            if (!group.isEmpty() && group.awaited().stream().noneMatch(Lane::needsPromises)) {
                return true;
            }
        }
        return hasSteps();
    }

    /**
     * Asks for the records and promises that waiting records need. Returns the partitions from which no more records should
     * be read for now. Must be called before each poll.
     */
    public Set<TopicPartition> prepareRead() {
        if (context.awaitsReplayTimes()) {
            return Set.copyOf(queues.keySet());
        }
        scanner.followSnapshots();
        refresh();
        awaited.clear();

        Set<TopicPartition> full = new HashSet<>();
        for (ConnectedTasks group : groups) {
            List<Lane> lanes = group.block();
            waits.update(group, lanes, context.nowMs());
            if (!lanes.isEmpty()) {
                awaited.put(group.tasks().iterator().next(), lanes);
            }
            for (RecordQueue queue : group.queues()) {
                if (!queue.readFor(lanes) && isFull(queue)) {
                    full.add(queue.partition());
                }
            }
        }
        if (roundDueInMs() == 0) {
            writerProgress.begin(groups.stream()
                    .filter(group -> !group.isEmpty() || group.clock() != null || group.wantsRound())
                    .flatMap(group -> group.queues().stream())
                    .toList());
        }
        return full;
    }

    /** Returns true if a partition has a queue that is below its limit. */
    public boolean hasRoom(TopicPartition partition) {
        return queues.get(partition) instanceof RecordQueue queue && !isFull(queue);
    }

    private boolean isFull(RecordQueue queue) {
        // Skipping begins at the whole share, so a queue that is paused at a half rarely has to read again.
        long shareBytes =
                queue.isSplit() ? maxSplitBytes() / 2 : InputMemory.share(MAX_TOTAL_BYTES) / Math.max(1, readQueues);
        return queue.sizeBytes() > Math.min(MAX_QUEUE_BYTES, shareBytes);
    }

    /** Called before each poll. What arrives during a pause is a backlog, like the input at the start. */
    public void setPaused(boolean isOn) {
        isPaused = isOn;
        if (isOn) {
            scanner.onPaused();
        }
    }

    /** Returns the time in milliseconds after which {@link #prepareRead} has a round to begin. */
    public long roundDueInMs() {
        if (isPaused) {
            // The pipeline may be copying older records, which a promise would let the fetched ones overtake.
            return Long.MAX_VALUE;
        }
        boolean isWaiting = awaited.values().stream().flatMap(List::stream).anyMatch(Lane::needsPromises);
        return isWaiting || groups.stream().anyMatch(group -> group.followsWriters() || group.wantsRound())
                ? writerProgress.dueInMs(runner.wasSliceFull(), isWaiting)
                : Long.MAX_VALUE;
    }

    private void refresh() {
        writerProgress.finish(queues.values());
        groups.forEach(ConnectedTasks::refresh);
    }

    public boolean isPaused() {
        return isPaused;
    }

    /** Returns true in a bounded run, and false in a service. */
    public boolean isBounded() {
        return context.applicationClock().isBounded();
    }

    /** Returns true while the input has a limit. */
    public boolean hasInputLimit() {
        return context.isStopped();
    }

    /** Advances event time as far as it can without records. Returns true if that has forwarded some. */
    public boolean advanceClocks() {
        boolean hasForwarded = false;
        advances++;
        if (!context.arrivals().isEmpty()) {
            queues.values().forEach(RecordQueue::reportQueued);
            queues.values().forEach(RecordQueue::followLimit);
        }
        context.arrivals().forEach(each -> each.onWallClock(context.nowMs()));
        if (!context.isStopped()) {
            committedTimes.poll(tasks, context.nowMs());
        }
        writerProgress.finish(queues.values());
        for (ConnectedTasks group : groups) {
            GroupClock clock = group.clock();
            if (clock != null) {
                group.refresh();
                group.queues().forEach(RecordQueue::checkIdle);
                group.follow(context, writerProgress.finishedRound());
                hasForwarded |= clock.advance();
            }
        }
        return hasForwarded;
    }

    /** Reads at once what the writers have committed. Requires that no source is {@linkplain #attach attached}. */
    public void readWriters() {
        writerProgress.begin(queues.values());
    }

    /** Returns true if later tasks need a commit to learn the time of these. */
    public boolean hasUncommittedTimes() {
        return groups.stream().anyMatch(group -> group.hasUncommittedTimes(context.nowMs()));
    }

    /** Adds the offsets to {@link #nextOffsets} whose times have changed, or that have to show that steps are left. */
    public void commitTimes() {
        groups.stream().filter(ConnectedTasks::hasSteps).forEach(runner::addOffsets);
        groups.stream()
                .flatMap(group -> group.commitTimes(context.nowMs()).stream())
                .forEach(partition -> nextOffsets()
                        .put(
                                partition,
                                Objects.requireNonNull(queues.get(partition)).position()));
    }

    /** Ends the waits of all inputs until their next records. Returns true if that has ended a hold. */
    public boolean endWaits() {
        boolean hasEnded = false;
        for (Arrivals each : context.arrivals()) {
            hasEnded |= !isPaused && each.end();
        }
        return hasEnded;
    }

    /** Returns a test that becomes true when the records that have arrived by now no longer delay output. */
    public BooleanSupplier checkWaits() {
        List<BooleanSupplier> checks =
                context.arrivals().stream().map(Arrivals::checkWait).toList();
        return () -> isPaused
                || (checks.stream().allMatch(BooleanSupplier::getAsBoolean)
                        && clocks().allMatch(GroupClock::hasReadOlderRecords));
    }

    private Stream<GroupClock> clocks() {
        return groups.stream().map(ConnectedTasks::clock).filter(Objects::nonNull);
    }

    /** Ends the waits of the operators with timers. Returns a test that becomes true when each of their tasks has the time of the others. */
    public BooleanSupplier endWaitsOfTimers() {
        List<ConnectedTasks> asked = groups;
        if (clocks().anyMatch(GroupClock::comparesInputs)) {
            committedTimes.readInputs();
        }
        List<BooleanSupplier> checks = clocks().flatMap(clock -> clock.endWaits(context.applicationClock()))
                .toList();
        return () -> isPaused || !asked.equals(groups) || checks.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    /**
     * Returns a test that becomes true when the tasks have learned the times that their writers have committed by now, and have
     * closed the windows that their present times close.
     *
     * @param isReady must be true before these windows count as closed
     */
    public BooleanSupplier checkTime(BooleanSupplier isReady) {
        BooleanSupplier knowsWriters = checkWriters();
        // An advance that follows the test may leave steps, so one has to precede it.
        long[] knownAt = {Long.MAX_VALUE};
        return () -> {
            if (knownAt[0] == Long.MAX_VALUE
                    && knowsWriters.getAsBoolean()
                    && scanner.isDone()
                    && isReady.getAsBoolean()) {
                knownAt[0] = advances;
            }
            return isPaused || (knownAt[0] < advances && !hasSteps());
        };
    }

    private BooleanSupplier checkWriters() {
        long round = context.nextRound();
        Map<RecordQueue, Long> ends = new HashMap<>();
        writerProgress.onActivity();
        return () -> groups.stream()
                .filter(ConnectedTasks::followsWriters)
                .flatMap(group -> group.queues().stream())
                .filter(RecordQueue::isSplit)
                .allMatch(queue -> writerProgress.finishedRound() >= round
                        && queue.position() >= ends.computeIfAbsent(queue, RecordQueue::roundEndOffset));
    }

    /** Returns true if a record can be processed or scanned without waiting. */
    public boolean hasNext() {
        return hasReadyGroup() || scanner.hasWork();
    }

    private boolean hasReadyGroup() {
        refresh();
        for (ConnectedTasks group : groups) {
            if (group.alignment() == null && group.isReady()) {
                return true;
            }
        }
        for (Alignment alignment : alignments) {
            if (alignment.hasWork()) {
                return true;
            }
        }
        return false;
    }

    /** Processes records until the time slice is over, a commit is needed or none is ready. Returns their number. */
    public int process(long nowMs) {
        writerProgress.finish(queues.values());
        if (scanner.hasWork()) {
            scan();
        }
        int records = runner.run(groups, nowMs);
        if (records > 0) {
            writerProgress.onActivity();
        }
        return records;
    }

    private void scan() {
        long timeoutMs = hasReadyGroup() ? 0 : SCAN_POLL_MS;
        timeSlice.begin();
        scanner.scan(timeoutMs, timeSlice::isOver);
        // Otherwise the first records would meet the hold of a scan that has ended, and sorted input would depend on
        // time slices.
        if (advanceClocks()) {
            groups.forEach(runner::addOffsets);
        }
    }

    /** Returns true if a store has reached its heap limit, and the other stores of the thread cannot lend it room. */
    public boolean areStoresFull() {
        return loans.needCommit();
    }

    /** Returns the modifiable next offsets of the partitions that have advanced since the map was cleared. */
    public Map<TopicPartition, Long> nextOffsets() {
        return runner.nextOffsets();
    }

    /** Returns the tasks that hold records back because of {@code max.task.idle.ms}. */
    public Set<TaskId> idlingTasks() {
        return context.maxIdleMs() <= 0
                ? Set.of()
                : groups.stream()
                        .filter(group -> group.awaited().stream()
                                .anyMatch(lane -> lane.queue().isIdling()))
                        .flatMap(group -> group.queues().stream())
                        .filter(queue -> !queue.isEmpty())
                        .map(queue -> queue.task().id())
                        .collect(Collectors.toSet());
    }
}
