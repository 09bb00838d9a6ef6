package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.commit.ChangelogExpiry;
import io.splashdam.streams.engine.commit.CommitCycle;
import io.splashdam.streams.engine.commit.CommitOffsets;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.commit.InputOffsets;
import io.splashdam.streams.engine.commit.OffsetMetadata;
import io.splashdam.streams.engine.commit.RepartitionPurge;
import io.splashdam.streams.engine.log.KnownPartitions;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Commits the work of an engine's tasks. Collects the offsets of a commit, runs the {@link CommitCycle}, and afterwards
 * deletes the records that are no longer needed from internal topics.
 *
 * <p>Owned by the engine's thread.
 */
public final class TaskCommitter {
    private final EngineConfig config;
    private final LogClient logClient;
    private final OutputTransaction transaction;
    private final TaskRegistry registry;
    private final TaskExecutor taskExecutor;
    private final StoreFlush storeFlush;
    private final RepartitionPurge repartitionPurge;
    private final ChangelogExpiry changelogExpiry;
    private final OffsetMetadata offsetMetadata;
    private final CommitCycle commitCycle;
    private final CommitOffsets commitOffsets = new CommitOffsets();
    private final InputOffsets inputOffsets = new InputOffsets();
    private final Map<TopicPartition, Long> committing = new LinkedHashMap<>();

    private final KnownPartitions known;

    private boolean hasCommitted;

    TaskCommitter(
            ProcessorTopology topology,
            EngineConfig config,
            LogClient logClient,
            OutputTransaction transaction,
            StoreOpener stores,
            TaskRegistry registry,
            TaskExecutor taskExecutor,
            StoreFlush storeFlush,
            KnownPartitions known) {
        this.config = config;
        this.logClient = logClient;
        this.transaction = transaction;
        this.registry = registry;
        this.taskExecutor = taskExecutor;
        this.storeFlush = storeFlush;
        this.known = known;

        this.repartitionPurge = new RepartitionPurge(topology, config, logClient);
        this.changelogExpiry = new ChangelogExpiry(config, logClient, stores.changelogSettings());
        this.offsetMetadata = new OffsetMetadata(
                config, logClient, transaction, registry.queues(), registry.downstreamTimes(), registry.isBypassing());
        this.commitCycle = new CommitCycle(
                transaction,
                store -> topology.changelogTopic(config.applicationId(), store),
                offsetMetadata::of,
                config.metrics().meter());
    }

    void setTasks(List<Task> upstreamFirst) {
        commitCycle.tasks(upstreamFirst, taskExecutor::drain);
    }

    List<Task> tasks() {
        return commitCycle.tasks();
    }

    /** Continues from the committed offsets of new tasks. Returns the result of {@link OffsetMetadata#resume}. */
    boolean resume(Map<TopicPartition, Long> committed) {
        inputOffsets.onCommitted(committed);

        repartitionPurge.started(committed);
        return offsetMetadata.resume(committed.keySet());
    }

    /** Forgets the partitions of a task that has been removed. */
    void onRemoved(List<TopicPartition> read) {
        offsetMetadata.remove(read);
        commitOffsets.onRemoved(read);
    }

    CommitOffsets offsets() {
        return commitOffsets;
    }

    InputOffsets inputOffsets() {
        return inputOffsets;
    }

    /**
     * Returns how long the flush of a commit may take, in milliseconds: a quarter of a transaction's timeout. Without
     * transactions, the commit interval is allowed too.
     */
    long flushBudgetMs(long commitIntervalMs) {
        long partMs = logClient.transactionTimeoutMs() / 4;
        return config.guarantee() == ProcessingGuarantee.EXACTLY_ONCE ? partMs : Math.max(partMs, commitIntervalMs);
    }

    /** Returns true if a commit would have to wait for asynchronous calls, because it cannot store all waiting records. */
    boolean hasBlockingCalls() {
        return taskExecutor.deferred().blocksCommit();
    }

    /** Says why {@link #hasBlockingCalls} is true. */
    String commitObstacle() {
        return taskExecutor.deferred().obstacle();
    }

    /** See {@link TaskEngine#commitIfNeeded}. */
    void commitIfNeeded() {
        // A watermark can change a store without any result. That is worth no commit until the store is written.
        boolean hasChangedStores = commitCycle.tasks().stream()
                .flatMap(task -> Stream.ofNullable(task.stores()))
                .flatMap(opened -> opened.all().stream())
                .anyMatch(store -> store.dirtyCount() > 0);
        if (hasUncommitted() || hasChangedStores) {
            commit();
        } else {
            finishCommit();
        }
    }

    boolean hasUncommitted() {
        return taskExecutor.hasUncommitted() || commitOffsets.hasChosen();
    }

    /** Returns true if the log may keep outputs of records whose offsets have not been committed. */
    boolean hasUncommittedOutputs() {
        return taskExecutor.hasUncommitted() && transaction.writesWithoutCommit();
    }

    /** Returns whether a limit requires an early commit. */
    CommitSchedule.Pressure pressure() {
        if (registry.dispatcher().areStoresFull()
                || commitCycle.tasks().stream().anyMatch(Task::isCommitRequested)) {
            return CommitSchedule.Pressure.COMMIT;
        }
        boolean isFull = transaction.bufferedBytes() > config.maxCommitBytes()
                || registry.timeSlice().cacheRoom() <= 0;
        return isFull ? CommitSchedule.Pressure.BEGIN_COMMIT : CommitSchedule.Pressure.NONE;
    }

    /** See {@link TaskEngine#commit}. */
    void commit() {
        finishCommit();
        beginCommit(() -> {});
        finishCommit();
    }

    /**
     * Begins to commit everything that has been processed, and returns before the commit is durable. A pending commit
     * is completed first. Records that are processed from now on belong to the next commit. If this commit fails, they
     * are lost as well.
     *
     * @param onCompletion called by any thread when {@link #finishCommit} no longer has to wait
     * @throws ProcessingFailure if the user's code throws an exception while changes of tables are forwarded
     */
    public void beginCommit(Runnable onCompletion) {
        finishCommit();
        Map<TopicPartition, Long> nextOffsets = registry.dispatcher().nextOffsets();
        try {
            taskExecutor.prepareCommit(() -> registry.timeSlice().flush(commitCycle::flush));
            taskExecutor.sendBlocks();
            registry.dispatcher().commitTimes();
            registry.addBypassedOffsets(nextOffsets);
            commitOffsets.addTo(nextOffsets);
            boolean hasRead = inputOffsets.differFromCommitted(nextOffsets);
            registry.downstreamTimes().addOffsets(nextOffsets);
            storeFlush.onChanged(commitCycle.begin(nextOffsets, hasRead, onCompletion));
        } catch (OperatorFailure e) {
            throw taskExecutor.commitFailure(e);
        }
        committing.putAll(nextOffsets);
        taskExecutor.onCommitBegun();
        if (commitCycle.isComplete() || commitCycle.isBlocking()) {
            finishCommit();
        }
    }

    /** Returns true from the beginning of a commit until {@link #finishCommit}. */
    boolean isCommitting() {
        return commitCycle.isPending();
    }

    /** Returns true if a commit of this engine has succeeded. */
    boolean hasCommitted() {
        return hasCommitted;
    }

    /** Finishes a pending commit if that is possible without waiting. */
    public void finishCommitIfComplete() {
        if (commitCycle.isComplete()) {
            finishCommit();
        }
    }

    /** Waits until the pending commit is durable. Returns at once if there is none. */
    void finishCommit() {
        if (commitCycle.isPending()) {
            commitCycle.finish(taskExecutor.nowMs());
            repartitionPurge.committed(committing, taskExecutor.nowMs());
            changelogExpiry.committed(commitCycle.tasks(), taskExecutor.nowMs());
            inputOffsets.onCommitted(committing);
            if (!Profile.isKafkaStreams()) {
                known.onCommitted(committing.keySet(), taskExecutor.nowMs());
            }
            committing.clear();
            hasCommitted = true;
        }
    }

    /** See {@link CommitCycle#awaitFinished}. */
    boolean awaitPendingCommit(long timeoutNs) throws InterruptedException {
        return commitCycle.awaitFinished(timeoutNs);
    }

    /** Discards the uncommitted work. */
    void abort() {
        commitCycle.abandon();
        transaction.abort();
    }
}
