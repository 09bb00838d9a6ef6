package io.splashdam.engine.task;

import io.splashdam.engine.operator.DeferringOperator;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Punctuations;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.StatelessOperator;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.WatermarkSource;
import io.splashdam.engine.serde.HeadersCodec;
import io.splashdam.engine.time.CombinedWatermark;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StateStores;
import io.splashdam.state.StoredHeaders;
import io.splashdam.state.VersionChanges;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Runs one sub-topology for one partition.
 *
 * <p>Owned by the thread that runs it. Created by {@link TaskBuilder}.
 */
public final class Task implements AutoCloseable {
    /** Well below the default of {@code message.timestamp.after.max.ms}, which is one hour. */
    private static final long MAX_CHANGE_AHEAD_MS = 600_000;

    private final TaskId id;
    private final Map<String, TaskSource> sources;

    /** Creates a source for a topic (the second argument) at the node that reads another one. */
    private final BiFunction<String, String, TaskSource> sourceLike;

    private final Map<String, Operator> operators;
    private final List<Map<String, Operator>> stages = new ArrayList<>();
    private final List<DeferringOperator> deferring;
    private final @Nullable StateStores stores;
    private final Map<String, Outputs.TopicOutput> changelogs;
    private final TaskProgress taskProgress;
    private final Punctuations punctuations;
    private final TaskPosition position;
    private long forwardedWatermarkMs = TaskProgress.NONE;
    private long lastPunctuationMs = TaskProgress.NONE;
    private final RecordBatch timed = new RecordBatch();

    Task(
            TaskId id,
            Map<String, TaskSource> sources,
            BiFunction<String, String, TaskSource> sourceLike,
            Map<String, Integer> stageOf,
            Map<String, Operator> operators,
            @Nullable StateStores stores,
            Map<String, Outputs.TopicOutput> changelogs,
            TaskProgress taskProgress,
            Punctuations punctuations) {
        this.id = id;
        this.position = new TaskPosition(id.partition());
        this.sources = sources;
        this.sourceLike = sourceLike;
        this.operators = operators;
        operators.forEach((name, operator) -> {
            int stage = stageOf.getOrDefault(name, 0);
            while (stages.size() <= stage) {
                stages.add(new LinkedHashMap<>());
            }
            stages.get(stage).put(name, operator);
        });
        this.deferring = operators.values().stream()
                .filter(DeferringOperator.class::isInstance)
                .map(DeferringOperator.class::cast)
                .toList();
        this.stores = stores;
        this.changelogs = changelogs;
        this.taskProgress = taskProgress;
        this.punctuations = punctuations;
    }

    /** Returns the id of the task. */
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

    /**
     * Processes records of a topic.
     *
     * @param baseOffset the offset to which the origins of the rows are relative
     * @throws OperatorFailure if the user's code throws an exception
     */
    public void process(String topic, long baseOffset, RecordBatch batch) {
        process(topic, id.partition(), baseOffset, batch);
    }

    /**
     * Processes a batch like {@link #process(String, long, RecordBatch)}, for a task that reads all partitions of a
     * topic.
     */
    public void process(String topic, int partition, long baseOffset, RecordBatch batch) {
        TaskSource source = taskSource(topic);
        taskProgress.beginBatch(source.topicInLog(), partition, baseOffset);
        long lastOffset = batch.count() == 0 ? TaskProgress.NONE : taskProgress.offset(batch.origin(batch.count() - 1));
        process(source, batch);
        if (stores != null && lastOffset != TaskProgress.NONE) {
            position.onProcessed(source.topicInLog(), partition, lastOffset);
        }
    }

    private void process(TaskSource source, RecordBatch batch) {
        batch.keys().serde(source.keySerde());
        ChangeCodec changeCodec = source.changes();
        if (changeCodec != null) {
            source.input().accept(changeCodec.decode(batch, source.keySerde(), source.valueSerde()));
            return;
        }
        batch.values().serde(source.valueSerde());
        if (TimestampAssigner.hasNegative(batch)) {
            acceptTimed(source.input(), batch);
        } else {
            source.input().accept(batch);
        }
    }

    /** Drops the rows for which the timestamp extractor has returned a negative timestamp. */
    private void acceptTimed(TaskInput taskInput, RecordBatch batch) {
        for (int row = 0; row < batch.count(); row++) {
            if (batch.timestampMs(row) < 0) {
                taskProgress.recordDropped();
            } else {
                timed.viewRow(batch, row);
                taskInput.accept(timed);
            }
        }
    }

    /**
     * Sets the timestamps of a topic's records. Must be called once, before the records are ordered and processed.
     *
     * @throws OperatorFailure if the user's code throws an exception, or a timestamp is negative and there is no
     *     extractor
     */
    public void extractTimes(String topic, int partition, long baseOffset, RecordBatch batch) {
        TaskSource source = taskSource(topic);
        if (source.changes() == null) {
            batch.keys().serde(source.keySerde());
            batch.values().serde(source.valueSerde());
            source.timestampAssigner().extract(topic, partition, baseOffset, batch);
        }
    }

    /** Continues from the metadata of the committed offset of a topic. Called before the first record. */
    public void resume(String topic, CommitMetadata committed) {
        TaskSource source = taskSource(topic);
        source.input().resume(committed.partitionTimeMs());
        source.timestampAssigner().resume(topic, id.partition(), committed.partitionTimeMs());
        taskProgress.resume(committed.partitionTimeMs(), committed.emittedMs());
    }

    /** Returns the metadata for the offset of a topic. Called after the task has been flushed. */
    public CommitMetadata commitMetadata(String topic) {
        return new CommitMetadata(source(topic).partitionTimeMs(), taskProgress.emittedMs());
    }

    /** Lets the source node that reads {@code known} read another topic as well. */
    public void addTopic(String known, String topic) {
        sources.put(topic, sourceLike.apply(known, topic));
    }

    /** Returns the input for records of a topic. */
    public TaskInput source(String topic) {
        return taskSource(topic).input();
    }

    /**
     * Sets the wall-clock time and runs the punctuations that are due.
     *
     * @return true if a punctuation was called
     * @throws OperatorFailure if the user's code throws an exception
     */
    public boolean advanceWallClock(long nowMs) {
        taskProgress.wallClock(nowMs);
        boolean hasRun = punctuations.runByWallClock(nowMs);
        lastPunctuationMs = hasRun ? nowMs : lastPunctuationMs;
        return hasRun;
    }

    /** Returns true if event time advances with watermarks in this task. */
    public boolean usesWatermarks() {
        return taskProgress.usesWatermarks();
    }

    /** Returns the inputs of the task's watermark. May be called only if {@link #usesWatermarks} returns true. */
    public CombinedWatermark watermarks() {
        return taskProgress.watermarks();
    }

    /**
     * Called when the task begins to read its partition of a topic. If the source has watermarks, the partition becomes
     * an input of the task's watermark.
     */
    public void startReading(String topic) {
        TaskSource source = taskSource(topic);
        Watermarks of = source.watermarks();
        if (of != null) {
            taskProgress.watermarks().addSource(topic, of, taskProgress.wallClockMs());
            operators.values().forEach(operator -> {
                if (operator instanceof WatermarkSource watermarkSource) {
                    watermarkSource.restore(topic, taskProgress.watermarks());
                }
            });
        }
    }

    /**
     * Passes the task's watermark to all operators, upstream operators first.
     *
     * @return true if an operator has forwarded records
     * @throws OperatorFailure if the user's code throws an exception
     */
    public boolean advanceWatermark() {
        long watermarkMs = taskProgress.watermarks().watermarkMs();
        if (watermarkMs <= forwardedWatermarkMs) {
            return false;
        }
        forwardedWatermarkMs = watermarkMs;
        boolean hasForwarded = false;
        for (Map.Entry<String, Operator> each : operators.entrySet()) {
            try {
                hasForwarded |= each.getValue().onWatermark(watermarkMs);
            } catch (OperatorFailure e) {
                throw e;
            } catch (RuntimeException e) {
                throw new OperatorFailure(each.getKey(), OperatorFailure.NO_ORIGIN, e);
            }
        }
        taskProgress.onWatermark(watermarkMs);
        return hasForwarded | punctuations.runByStreamTime(watermarkMs);
    }

    /**
     * Notifies an operator that the input has ended; see {@link Operator#endInput}.
     *
     * @return true if anything has changed
     * @throws OperatorFailure if the user's code throws an exception
     */
    public boolean endInput(String node) {
        Operator operator = operators.get(node);
        try {
            return operator != null && operator.endInput();
        } catch (OperatorFailure e) {
            throw e;
        } catch (RuntimeException e) {
            throw new OperatorFailure(node, OperatorFailure.NO_ORIGIN, e);
        }
    }

    /**
     * Returns true if the task has no state, and writes only to in-memory partitions. It may then process its records on
     * another thread than the one that commits, if its exception handlers write nothing.
     */
    public boolean isStateless() {
        return stores == null
                && !usesWatermarks()
                && operators.values().stream().allMatch(StatelessOperator.class::isInstance);
    }

    /** Replaces the in-memory partitions to which the task writes. Must be called before the first record. */
    public void redirect(UnaryOperator<LocalPartition> replacement) {
        for (Operator operator : operators.values()) {
            if (operator instanceof LocalExchange exchange) {
                exchange.redirect(replacement);
            }
        }
    }

    /** Returns true if the task has operators that may hold records during asynchronous calls. */
    public boolean hasDeferringOperators() {
        return !deferring.isEmpty();
    }

    /**
     * Forwards the held records whose asynchronous calls have completed.
     *
     * @return true if records were forwarded
     * @throws OperatorFailure if the user's code throws an exception, or an asynchronous call has failed
     */
    public boolean forwardDeferred() {
        boolean hasForwarded = false;
        for (DeferringOperator operator : deferring) {
            hasForwarded |= operator.forwardReady();
        }
        return hasForwarded;
    }

    /** Returns true if no operator holds records. */
    public boolean isIdle() {
        return deferring.stream().allMatch(DeferringOperator::isIdle);
    }

    /** Returns true if the task should receive no more records for now. */
    public boolean isSaturated() {
        return deferring.stream().anyMatch(DeferringOperator::isFull);
    }

    /**
     * Returns the time at which {@link #forwardDeferred} must be called even if the thread has not been woken up, in
     * terms of {@link io.splashdam.engine.operator.TaskThread#nowMs}. {@code Long.MAX_VALUE} means never.
     */
    public long nextDueMs() {
        return deferring.stream().mapToLong(DeferringOperator::nextDueMs).min().orElse(Long.MAX_VALUE);
    }

    private TaskSource taskSource(String topic) {
        TaskSource source = sources.get(topic);
        if (source == null) {
            throw new IllegalArgumentException(
                    "Expected task " + id + " to read one of " + sources.keySet() + ", but found " + topic);
        }
        return source;
    }

    /** Returns how many times {@link #flush} must be called for a commit. */
    public int flushStages() {
        return stages.size();
    }

    /**
     * Flushes the operators of one stage, upstream operators first. The stage of an operator is the number of
     * repartitionings before it.
     */
    public void flush(int stage) {
        if (stage >= stages.size()) {
            return;
        }
        stages.get(stage).forEach((name, operator) -> {
            try {
                operator.flush();
            } catch (OperatorFailure e) {
                throw e;
            } catch (RuntimeException e) {
                throw new OperatorFailure(name, OperatorFailure.NO_ORIGIN, e);
            }
        });
    }

    /**
     * Appends all changes since the last commit to the changelogs: the last value of each key, or every version in a
     * versioned store. Returns the number of changes.
     */
    public int writeChangelogs() {
        int changes = 0;
        if (stores != null) {
            stores.writeThrough();
            for (KeyValueStore store : stores.all()) {
                Outputs.TopicOutput changelog = changelogs.get(store.name());
                if (changelog != null) {
                    writeChangelog(store, changelog);
                    changes += store.dirtyCount();
                } else if (store.spec().sourceTopic() != null) {
                    changes += store.dirtyCount();
                }
            }
        }
        lastPunctuationMs = TaskProgress.NONE;
        return changes;
    }

    /**
     * Returns a time that is not before those of the records and punctuations that have changed the stores, unless it
     * is so far in the future that a broker may reject it. The record with that time may not have changed any store.
     */
    private long changeTimeMs() {
        long timeMs = lastPunctuationMs;
        for (TaskSource source : sources.values()) {
            timeMs = Math.max(timeMs, source.input().partitionTimeMs());
        }
        long nowMs = taskProgress.wallClockMs();
        return timeMs == TaskProgress.NONE || timeMs - nowMs > MAX_CHANGE_AHEAD_MS ? nowMs : timeMs;
    }

    private void writeChangelog(KeyValueStore store, Outputs.TopicOutput changelog) {
        VersionChanges versions = store.versionChanges();
        if (versions != null) {
            versions.forEach((timeMs, bytes, keyAt, keyLength, valueAt, valueLength) -> changelog.append(
                    id.partition(), timeMs, bytes, keyAt, keyLength, bytes, valueAt, valueLength, List.of()));
            return;
        }
        byte[] arena = store.arena();
        int prefixBytes = store.spec().layout().prefixBytes();
        int keyPrefixBytes = store.spec().shape().prefixBytes();
        ByteBuffer view = ByteBuffer.wrap(arena);
        long changeTimeMs = changeTimeMs();
        for (int i = 0; i < store.dirtyCount(); i++) {
            int slot = store.dirtySlot(i);
            int valueLength = store.valueLength(slot);
            boolean hasTimestamp = valueLength >= 0 && store.spec().layout().hasTimestamp();
            int keyAt = store.keyAt(slot) + keyPrefixBytes;
            int keyLength = store.keyLength(slot) - keyPrefixBytes;
            int valueAt = store.valueAt(slot) + prefixBytes;
            List<Header> headers = List.of();
            if (store.spec().hasHeadersAt(arena, store.keyAt(slot), store.keyLength(slot))) {
                headers = HeadersCodec.ofChange(store, slot);
                valueAt = valueLength < 0 ? valueAt : StoredHeaders.end(arena, valueAt);
            }
            // The retention of the changelog depends on the timestamps. The time in a key may be later than its
            // record's.
            changelog.append(
                    id.partition(),
                    hasTimestamp
                            ? view.getLong(store.valueAt(slot))
                            : Math.max(changeTimeMs, store.spec().shape().timeMs(arena, keyAt, keyLength)),
                    arena,
                    keyAt,
                    keyLength,
                    arena,
                    valueAt,
                    valueLength < 0 ? -1 : store.valueAt(slot) + valueLength - valueAt,
                    headers);
        }
    }

    /** Returns the changelogs by the names of their stores. */
    public Map<String, Outputs.TopicOutput> changelogs() {
        return changelogs;
    }

    /** Called when a commit of everything processed so far has begun. Later changes belong to the next commit. */
    public void onCommitBegun() {
        taskProgress.clearCommitRequest();
        if (stores != null) {
            stores.onCommitBegun();
            position.onCommitBegun();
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

    /**
     * Returns true if the task should commit soon, because its stores have reached their heap limit or an operator has
     * requested a commit.
     */
    public boolean isFull() {
        return taskProgress.isCommitRequested() || (stores != null && stores.isFull());
    }

    @Override
    public void close() {
        try {
            operators.values().forEach(Operator::close);
        } finally {
            if (stores != null) {
                stores.close();
            }
        }
    }
}
