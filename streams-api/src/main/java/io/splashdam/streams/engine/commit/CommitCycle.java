package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.task.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits the work of all tasks. Outputs, changelogs and input offsets are committed atomically; the stores are written
 * afterwards.
 *
 * <pre>
 *   begin: flush tasks ─► append changelogs ─► add offsets ─► commit ═══ finish: ═► write stores with their positions
 *               └─ outputs                                      │ │ the next records are processed
 *                                                               │ crash before: nothing was committed
 *                                                               │ crash after: the ends of the changelogs are replayed
 * </pre>
 *
 * <p>If a commit fails, the records that were processed since it began are lost as well.
 *
 * <p>Owned by the thread of the engine.
 */
public final class CommitCycle {
    private static final Logger log = LoggerFactory.getLogger(CommitCycle.class);

    private final OutputTransaction transaction;
    private final UnaryOperator<String> changelogTopic;
    private final Function<Map<TopicPartition, Long>, Map<TopicPartition, String>> metadata;
    private final AppMeter meter;
    private long begunNs;
    private List<Task> tasks = List.of();
    private Runnable drainLocalPartitions = () -> {};
    private int flushStages;
    private Map<TopicPartition, Long> pendingOffsets = Map.of();
    private boolean isBlocking;
    private OutputTransaction.@Nullable PendingCommit pending;
    private volatile CountDownLatch finished = new CountDownLatch(0);

    public CommitCycle(
            OutputTransaction transaction,
            UnaryOperator<String> changelogTopic,
            Function<Map<TopicPartition, Long>, Map<TopicPartition, String>> metadata,
            AppMeter meter) {
        this.meter = meter;
        this.metadata = metadata;
        this.transaction = transaction;
        this.changelogTopic = changelogTopic;
    }

    /**
     * Sets the tasks that commit together.
     *
     * @param upstreamFirst all tasks; records that a task forwards during its flush are processed by later tasks before
     *     these are flushed
     */
    public void tasks(List<Task> upstreamFirst, Runnable drainLocalPartitions) {
        this.tasks = List.copyOf(upstreamFirst);
        this.drainLocalPartitions = drainLocalPartitions;
        this.isBlocking =
                tasks.stream().map(Task::stores).anyMatch(stores -> stores != null && stores.needsBlockingCommit());
        this.flushStages = tasks.stream().mapToInt(Task::flushStages).max().orElse(0);
    }

    public List<Task> tasks() {
        return tasks;
    }

    /** Returns true if nothing may be processed during a commit; see {@link StateStores#needsBlockingCommit}. */
    public boolean isBlocking() {
        return isBlocking;
    }

    public boolean isPending() {
        return pending != null;
    }

    /** Returns true if a commit is pending and {@link #finish} does not have to wait for it. */
    public boolean isComplete() {
        return pending != null && pending.isComplete();
    }

    /** Forwards what the operators have held back until the commit, upstream operators first. */
    public void flush() {
        for (int stage = 0; stage < flushStages; stage++) {
            for (Task task : tasks) {
                task.flush(stage, drainLocalPartitions);
                drainLocalPartitions.run();
            }
        }
    }

    /**
     * Begins a commit after {@link #flush}. No other commit may be pending. Records that are processed from now on
     * belong to the next commit.
     *
     * @param hasRead false if nothing has been read since the last commit, so that the offsets are unchanged
     * @return the number of changes written to changelogs
     */
    public long begin(Map<TopicPartition, Long> nextOffsets, boolean hasRead, Runnable onCompletion) {
        begunNs = System.nanoTime();
        long changes = 0;
        for (Task task : tasks) {
            task.writeMergedUpdates();
            changes += task.writeChangelogs();
        }
        if (hasRead) {
            transaction.offsets(nextOffsets);
        } else {
            transaction.unchangedOffsets(nextOffsets);
        }
        Map<TopicPartition, String> ofOffsets = metadata.apply(nextOffsets);
        if (!ofOffsets.isEmpty()) {
            transaction.offsetMetadata(ofOffsets);
        }
        pendingOffsets = Map.copyOf(nextOffsets);
        finished = new CountDownLatch(1);
        pending = transaction.beginCommit(onCompletion);
        for (Task task : tasks) {
            task.onCommitBegun();
            task.meter().onCommitBegun();
        }
        return changes;
    }

    /** Waits for the result of the pending commit and updates the stores. */
    public void finish(long nowMs) {
        OutputTransaction.PendingCommit begun = pending;
        if (begun == null) {
            return;
        }
        pending = null;
        Map<TopicPartition, Long> written = await(begun);
        meter.onCommitted(System.nanoTime() - begunNs);
        for (Task task : tasks) {
            task.onCommitted(positions(task, written), nowMs);
        }
        finished.countDown();
    }

    /** Waits until the stores have the commit that is pending now, or it is abandoned. May be called by any thread. */
    public boolean awaitFinished(long timeoutNs) throws InterruptedException {
        return finished.await(timeoutNs, TimeUnit.NANOSECONDS);
    }

    /**
     * Waits for the pending commit and ignores its result. The stores are not written; their changes are replayed at
     * the next start.
     */
    public void abandon() {
        finished.countDown();
        OutputTransaction.PendingCommit begun = pending;
        pending = null;
        if (begun != null) {
            try {
                await(begun);
            } catch (RuntimeException e) {
                log.warn("A pending commit failed while its engine was closed: {}", e.getMessage());
            }
        }
    }

    private Map<TopicPartition, Long> await(OutputTransaction.PendingCommit begun) {
        Map<TopicPartition, Long> written = begun.await();
        tasks.forEach(task -> task.meter().onCommitted());
        return written;
    }

    private Map<String, Long> positions(Task task, Map<TopicPartition, Long> written) {
        Map<String, Long> positions = new HashMap<>();
        for (String store : task.changelogs().keySet()) {
            Long next = written.get(
                    new TopicPartition(changelogTopic.apply(store), task.id().partition()));
            if (next != null) {
                positions.put(store, next);
            }
        }
        StateStores stores = task.stores();
        if (stores != null) {
            for (RawStore store : stores.all()) {
                String input = store.spec().sourceTopic();
                Long next = input == null
                        ? null
                        : pendingOffsets.get(new TopicPartition(input, task.id().partition()));
                if (next != null) {
                    positions.put(store.name(), next);
                }
            }
        }
        return positions;
    }
}
