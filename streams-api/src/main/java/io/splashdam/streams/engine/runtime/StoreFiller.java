package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.commit.CommitSchedule;
import io.splashdam.streams.engine.input.RecordQueue;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.TableScan;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskInput;
import io.splashdam.streams.engine.topology.FillStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the new stores of an engine's tasks, and compares tables with their topics, one step and one task at a time
 * (docs/internals/design/topology-changes.md). The engine processes no input meanwhile, so the tables do not change
 * while they are read. Owned by the engine's thread.
 */
final class StoreFiller implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StoreFiller.class);

    /** The thread commits and polls at least after this time. */
    private static final long MAX_SLICE_MS = 100;

    private final Fills fills;
    private final LogClient logClient;
    private final TaskRegistry registry;
    private final TaskExecutor executor;
    private final TaskCommitter committer;
    private final Deque<Pass> passes = new ArrayDeque<>();

    /** Null if it has not been read since the tasks have changed. */
    private @Nullable Map<String, String> progress;

    StoreFiller(
            Fills fills, LogClient logClient, TaskRegistry registry, TaskExecutor executor, TaskCommitter committer) {
        this.fills = fills;
        this.logClient = logClient;
        this.registry = registry;
        this.executor = executor;
        this.committer = committer;
    }

    /** Called when tasks have been added or removed. */
    void onTasksChanged() {
        close();
        for (Fills.Fill fill : fills.steps()) {
            for (Task task : registry.tasks()) {
                String key = fill.key(task.id().partition());
                if (task.id().subtopology() == fill.step().subTopology().id() && fills.isOpen(key)) {
                    passes.add(new Pass(fill, task, key));
                }
            }
        }
        executor.setFilling(!passes.isEmpty());
    }

    /** Forwards as many rows as one commit takes, and commits them. */
    void fill() {
        committer.commitIfNeeded();
        Map<String, String> committed = progress == null ? fills.awaitProgress(logClient) : progress;
        progress = committed;
        Pass pass = passes.getFirst();
        if (!fills.isOpen(pass.key) || !runSlice(pass, committed.getOrDefault(pass.key, ""))) {
            fills.onFinished(pass.key);
            passes.remove().close();
            executor.setFilling(!passes.isEmpty());
        }
    }

    /** Returns true if the pass has more rows. */
    private boolean runSlice(Pass pass, String start) {
        long endMs = registry.timeSlice().nowMs() + MAX_SLICE_MS;
        Runnable reconnect = pass.task.fill().isolate(pass.step);
        boolean hasMore;
        do {
            hasMore = pass.advance(start);
            registry.localPartitions().drain();
        } while (hasMore
                && registry.timeSlice().nowMs() < endMs
                && committer.pressure() == CommitSchedule.Pressure.NONE
                && registry.tasks().stream().noneMatch(task -> task.deferring().isSaturated()));
        // The next owner of a task waits for the open transactions with its offsets.
        executor.renewOffsets();
        if (committer.hasUncommittedOutputs()) {
            // Without a transaction, the progress could become durable before the rows.
            committer.commit();
        }
        fills.write(registry.outputs(), pass.key, pass.progress(hasMore), executor.nowMs());
        committer.commit();
        reconnect.run();
        if (!hasMore) {
            log.info("Task {} has finished {}", pass.task.id(), pass.key);
        }
        return hasMore;
    }

    @Override
    public void close() {
        passes.forEach(Pass::close);
        passes.clear();
        progress = null;
    }

    /** Runs a step in one task. The first call of {@link #scan} or {@link #replay} begins at the committed progress. */
    private final class Pass {
        private final FillStep step;
        private final List<Long> ends;
        private final Task task;
        private final String key;
        private final List<InputCursor> cursors = new ArrayList<>();
        private final @Nullable TableComparison comparison;
        private final Runnable endComparison;
        private @Nullable TableScan table;

        Pass(Fills.Fill fill, Task task, String key) {
            this.step = fill.step();
            this.ends = fill.ends();
            this.task = task;
            this.key = key;
            boolean isComparison = step.kind() == FillStep.Kind.COMPARE;
            this.comparison = isComparison ? new TableComparison(step, task, logClient) : null;
            this.endComparison = isComparison ? fills.beginComparison() : () -> {};
        }

        /** Returns false if the step has nothing more to do. */
        boolean advance(String start) {
            if (comparison != null) {
                return comparison.advance();
            }
            return step.kind() == FillStep.Kind.INPUT ? replay(start) : scan(start);
        }

        /** Returns the progress to commit. A comparison has none, because it begins again if it is interrupted or fails. */
        String progress(boolean hasMore) {
            if (comparison != null) {
                return hasMore || comparison.hasFailed() ? Fills.DUE : Fills.DONE;
            }
            return hasMore ? position() : Fills.DONE;
        }

        boolean scan(String start) {
            table = table == null ? task.fill().scan(step, start) : table;
            return table.advance(row -> task.fill().forward(step, row));
        }

        /** Finishes one batch. Behind an exchange, the task takes its keys from all partitions, oldest first. */
        boolean replay(String start) {
            int own = task.id().partition();
            RecordQueue queue = registry.queues().get(new TopicPartition(step.input(), own));
            if (cursors.isEmpty() && task.fill().isReceived(step.input())) {
                // The rows go no further than the store, so an interrupted pass can begin again.
                IntStream.range(0, ends.size()).forEach(each -> open(each, 0, ends.get(each), owner -> owner == own));
            } else if (cursors.isEmpty() && queue != null) {
                open(own, start.isEmpty() ? 0 : Long.parseLong(start), queue.position(), owner -> true);
            }
            InputCursor oldest;
            do {
                oldest = cursors.stream()
                        .filter(InputCursor::hasNext)
                        .min(InputCursor.BY_TIME)
                        .orElse(null);
            } while (oldest != null && oldest.forward());
            return oldest != null;
        }

        private void open(int number, long offset, long end, IntPredicate isWanted) {
            var partition = new TopicPartition(step.input(), number);
            TaskInput input = task.addSource(step.input());
            ObjLongConsumer<Row> target = (row, at) -> input.replay(row, partition, at, isWanted);
            cursors.add(new InputCursor(logClient.changelog(step.input(), number), offset, end, target));
        }

        String position() {
            return table == null ? Long.toString(cursors.get(0).nextOffset()) : table.position();
        }

        void close() {
            cursors.forEach(InputCursor::close);
            if (comparison != null) {
                comparison.close();
                endComparison.run();
            }
        }
    }
}
