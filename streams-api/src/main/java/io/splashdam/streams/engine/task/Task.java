package io.splashdam.streams.engine.task;

import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Punctuations;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.time.TaskClock;
import io.splashdam.streams.engine.time.TimedTask;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one sub-topology for one partition.
 *
 * <p>Owned by the thread that runs it. Created by {@link TaskBuilder}.
 */
public final class Task implements TimedTask, AutoCloseable {
    private final TaskId id;
    private final Map<String, TaskInput> sources;

    /** Creates a source for a topic (the second argument) at the node that reads another one. */
    private final BiFunction<String, String, TaskInput> sourceLike;

    private final TaskOperators operators;
    private final List<Map<String, Operator>> stages = new ArrayList<>();
    private final DeferringOperators deferring;
    private final @Nullable StateStores stores;
    private final ChangelogWriter changelogWriter;
    private final TaskProgress taskProgress;
    private final Punctuations punctuations;
    private final TaskPosition position;
    private final TaskMeter meter;
    private final Runnable onClosed;
    private final TaskClock clock;
    private final TaskClock.Receiver receiver = new TimeReceiver();
    private final TaskOrder order;
    private final TaskFill fill;
    private final LetterReader letters;
    private final boolean isSequenced;
    private final List<TaskInput> inputs;
    private long lastPunctuationMs = TaskProgress.NONE;
    private List<MergedUpdates> merges = List.of();

    Task(
            TaskId id,
            TaskPosition position,
            Map<String, TaskInput> sources,
            BiFunction<String, String, TaskInput> sourceLike,
            Map<String, Integer> stageOf,
            Map<String, Operator> operators,
            @Nullable StateStores stores,
            Map<String, Outputs.TopicOutput> changelogs,
            TaskProgress taskProgress,
            Punctuations punctuations,
            TaskMeter meter,
            TaskOrder order,
            TaskFill fill,
            LetterReader letters,
            Runnable onClosed) {
        this.letters = letters;
        this.fill = fill;
        this.order = order;
        this.isSequenced = order.plan().isSequenced(id.subtopology());
        this.inputs = new ArrayList<>(sources.values());
        this.meter = meter;
        this.clock = taskProgress.clock();
        this.onClosed = onClosed;
        this.id = id;
        this.position = position;
        this.sources = sources;
        this.sourceLike = sourceLike;
        this.operators = new TaskOperators(operators, meter, clock);
        operators.forEach((name, operator) -> {
            int stage = stageOf.getOrDefault(name, 0);
            while (stages.size() <= stage) {
                stages.add(new LinkedHashMap<>());
            }
            stages.get(stage).put(name, operator);
        });
        this.deferring = new DeferringOperators(operators, meter, order);
        this.stores = stores;
        this.changelogWriter = new ChangelogWriter(id.partition(), changelogs);
        this.taskProgress = taskProgress;
        this.punctuations = punctuations;
    }

    @Override
    public TaskId id() {
        return id;
    }

    /** Returns the input offsets that the stores reflect. */
    public TaskPosition position() {
        return position;
    }

    /** Returns the stores of the task, or null if it has none. */
    public @Nullable StateStores stores() {
        return stores;
    }

    /** Returns true if the {@link #lowerBound} is still the greatest one that connected tasks have committed earlier. */
    public boolean isAtResumed() {
        return order.sequencer().isAtResumed();
    }

    /** Continues from the metadata of the committed offset of an input. Called before the first record. */
    public void resume(TaskInput input, CommitMetadata committed) {
        input.resume(committed.partitionTimeMs());
        WaitingRecords.Summary calls = CallMarks.of(committed);
        if (calls != null) {
            order.waiting().resume(calls);
            position.onCallsRestored();
        }
        order.sequencer().resume(committed);
        taskProgress.resume(committed.partitionTimeMs(), committed.ofTask().emittedMs());
        resumeStreamTime(committed.partitionTimeMs());
    }

    /** Continues from the times that the task has committed for an input that it now gets through an inserted exchange. */
    public void inherit(CommitMetadata ofInput) {
        resumeStreamTime(taskProgress.inherit(ofInput));
    }

    @Override
    public void resumeStreamTime(long timeMs) {
        taskProgress.advanceStreamTime(timeMs);
        // Kafka Streams punctuates again with the first record, so that its results depend on restarts.
        if (order.plan().isOrdered(id.subtopology()) && !usesWatermarks()) {
            punctuations.skipUpTo(timeMs);
        }
    }

    @Override
    public long streamTimeMs() {
        return taskProgress.streamTimeMs();
    }

    /**
     * Returns the metadata for the offset of an input with this partition time. Called after the task has been flushed.
     */
    public CommitMetadata commitMetadata(long partitionTimeMs) {
        Map<String, Long> timesMs = new TreeMap<>(taskProgress.emittedMs());
        operatorTimes().addTo(timesMs, "");
        CallMarks.add(order.waiting().summary(), timesMs);
        order.sequencer().addEntry(timesMs);
        return new CommitMetadata(partitionTimeMs, timesMs);
    }

    public TaskMeter meter() {
        return meter;
    }

    public TaskFill fill() {
        return fill;
    }

    @Override
    public OperatorTimes operatorTimes() {
        return taskProgress.operatorTimes();
    }

    /** Lets the source node that reads {@code known} read another topic as well. */
    public void addTopic(String known, String topic) {
        sources.put(topic, sourceLike.apply(known, topic));
        inputs.add(source(topic));
    }

    /** Returns a further input for a topic. Each input holds one record that has been read. */
    public TaskInput addSource(String topic) {
        TaskInput added = sourceLike.apply(topic, topic);
        inputs.add(added);
        return added;
    }

    /** See {@link io.splashdam.streams.engine.order.MergeState#TENTATIVE}. */
    public boolean isTentative() {
        return order.sequencer().isTentative();
    }

    /** Called before a record of the log is processed. */
    public void begin(Position ofRecord, boolean isTentative) {
        if (isSequenced) {
            order.sequencer().begin(ofRecord);
            order.sequencer().setTentative(isTentative);
        }
    }

    /** Called after a record of the log has been processed. */
    public void finish() {
        order.sequencer().finish();
    }

    /** Returns a position that no later result precedes. Called after the task has been flushed. */
    public Position lowerBound() {
        return order.sequencer().lowerBound();
    }

    /** Returns the work that has to precede the next source record. */
    public PostponedSteps postponedSteps() {
        return order.sequencer().postponedSteps();
    }

    /** Returns the input for records of a topic. */
    public TaskInput source(String topic) {
        TaskInput source = sources.get(topic);
        if (source == null) {
            throw new IllegalArgumentException(
                    "Expected task " + id + " to read one of " + sources.keySet() + ", but found " + topic);
        }
        return source;
    }

    /**
     * Sets the wall-clock time and runs the punctuations that are due.
     *
     * @return true if a punctuation was called
     * @throws OperatorFailure if the user's code throws an exception
     */
    public boolean advanceWallClock(long nowMs) {
        taskProgress.wallClock(nowMs);
        beginPunctuation();
        boolean hasRun = postponedSteps().isEmpty() && punctuations.runByWallClock(nowMs);
        lastPunctuationMs = hasRun ? nowMs : lastPunctuationMs;
        return hasRun;
    }

    private void beginPunctuation() {
        // Further results of the last source record must not get behind the punctuation.
        if (isSequenced && postponedSteps().isEmpty() && !order.plan().readsResults(id.subtopology())) {
            order.sequencer().beginPunctuation();
        }
    }

    /**
     * Processes a replayed dead letter, whose results are ordered like those of a punctuation. Returns false if it has to wait.
     *
     * @throws OperatorFailure if the user's code throws an exception
     */
    public boolean replay(ReplayedLetter letter) {
        if (!postponedSteps().isEmpty() || deferring.isSaturated()) {
            return false;
        }
        beginPunctuation();
        letters.replay(letter);
        return true;
    }

    /** Returns true if event time advances with watermarks in this task. */
    private boolean usesWatermarks() {
        return taskProgress.usesWatermarks();
    }

    @Override
    public TaskClock clock() {
        return clock;
    }

    @Override
    public boolean advanceClocks(long logicalTimeMs) {
        return clock.advance(logicalTimeMs, receiver);
    }

    private final class TimeReceiver implements TaskClock.Receiver {
        @Override
        public boolean onWatermark(String node, long watermarkMs) {
            if (!usesWatermarks()) {
                return operators.call(node, operator -> operator.catchUp(watermarkMs));
            }
            taskProgress.setStreamTime(node, watermarkMs);
            boolean hasForwarded = operators.call(node, operator -> operator.onWatermark(watermarkMs));
            return punctuations.runByStreamTime(node, watermarkMs) || hasForwarded;
        }

        @Override
        public long nextClosingMs(String node) {
            return operators.nextClosingMs(node);
        }

        @Override
        public long records() {
            return meter.records();
        }
    }

    @Override
    public void afterCalls(Runnable action) {
        order.sequencer().afterRelease(action);
    }

    public Stream<ReplayTarget> replayTargets() {
        return operators.replayTargets();
    }

    /** Counts the results that wait for event time, and passes them to the meter. Does nothing if no operator has run since. */
    public void countWaitingResults() {
        if (stores != null) {
            operators.countWaitingResults(usesWatermarks());
        }
    }

    /** Returns true if the task has this node, and it holds records. */
    public boolean holdsRecords(String node) {
        return clock.isHolding(node);
    }

    /**
     * Notifies an operator that the input has ended; see {@link Operator#endInput}.
     *
     * @return true if anything has changed
     * @throws OperatorFailure if the user's code throws an exception
     */
    public boolean endInput(String node) {
        return operators.call(node, Operator::endInput);
    }

    /**
     * Closes the oldest windows of an operator whose time is still held back at the end of the input. Returns false if there
     * are more, so that one commit does not get all results.
     *
     * @throws OperatorFailure if the user's code throws an exception
     */
    public boolean closeOldWindows(String node) {
        return operators.closeOldWindows(node);
    }

    @Override
    public boolean isSettled() {
        return order.sequencer().isEmpty();
    }

    /** Returns the records that wait for the calls of this task, and of those that it exchanges records with in memory. */
    public WaitingRecords waiting() {
        return order.waiting();
    }

    /** Returns the operators that may hold records during asynchronous calls. */
    public DeferringOperators deferring() {
        return deferring;
    }

    /** Returns how many times {@link #flush} must be called for a commit. */
    public int flushStages() {
        return stages.size();
    }

    /**
     * Flushes the operators of one stage, upstream operators first. The stage of an operator is the number of
     * repartitionings before it.
     *
     * @param awaitCalls returns when the calls that cannot be stored have been forwarded, so that later operators flush
     *     their results
     */
    public void flush(int stage, Runnable awaitCalls) {
        if (stage >= stages.size()) {
            return;
        }
        for (String node : stages.get(stage).keySet()) {
            operators.call(node, operator -> {
                if (!fill.isFrozen(node)) {
                    operator.flush();
                }
                return false;
            });
            if (!deferring.isIdle()) {
                awaitCalls.run();
            }
        }
        if (stage == stages.size() - 1) {
            clock.advanceJoinLimits();
        }
    }

    void setMerges(List<MergedUpdates> ofSinks) {
        merges = ofSinks;
    }

    /** Writes the records that wait before sinks. Called when no operator has anything left to forward for a commit. */
    public void writeMergedUpdates() {
        merges.forEach(MergedUpdates::flush);
    }

    /** Appends all changes since the last commit to the changelogs. Returns the result of {@link ChangelogWriter#write}. */
    public int writeChangelogs() {
        taskProgress.completeStores();
        long latestMs = lastPunctuationMs;
        for (TaskInput source : inputs) {
            latestMs = Math.max(latestMs, source.partitionTimeMs());
        }
        int changes = stores == null ? 0 : changelogWriter.write(stores, latestMs, taskProgress.wallClockMs());
        lastPunctuationMs = TaskProgress.NONE;
        return changes;
    }

    /** Returns the changelogs by the names of their stores. */
    public Map<String, Outputs.TopicOutput> changelogs() {
        return changelogWriter.changelogs();
    }

    /** Called when a commit of everything processed so far has begun. Later changes belong to the next commit. */
    public void onCommitBegun() {
        taskProgress.clearCommitRequest();
        if (stores != null) {
            stores.onCommitBegun();
            position.onCommitBegun(order.waiting().summary());
        }
    }

    /** Called when the log has committed. Sets the position of each store in its changelog. */
    public void onCommitted(Map<String, Long> positions, long nowMs) {
        if (stores != null) {
            stores.commit(new LinkedHashMap<>(positions), nowMs);
            position.onCommitted();
        }
    }

    /**
     * Returns the number of records that were dropped since the task was created: those that were too late for their
     * window, had no key or value that an operator needs, or were skipped by an exception handler.
     */
    public long droppedCount() {
        return taskProgress.droppedCount();
    }

    /** Returns true if the task should commit at once, because its stores have reached their heap limit. */
    public boolean isFull() {
        return stores != null && stores.isFull();
    }

    /** Returns true if an operator has requested a commit since the last one. */
    public boolean isCommitRequested() {
        return taskProgress.isCommitRequested();
    }

    @Override
    public void close() {
        meter.moveToCurrentThread();
        try {
            operators.close();
        } finally {
            onClosed.run();
            if (stores != null) {
                stores.close();
            }
        }
    }
}
