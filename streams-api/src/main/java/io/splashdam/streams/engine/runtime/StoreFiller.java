package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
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
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the new stores of an engine's tasks, one step and one task at a time (ADR 133). The engine processes no input
 * meanwhile, so the tables do not change while they are read. Owned by the engine's thread.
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
                if (task.id().subtopology() == fill.step().part().id() && fills.isOpen(key)) {
                    passes.add(new Pass(fill.step(), task, key));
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
            hasMore = pass.step.kind() == FillStep.Kind.INPUT ? pass.replay(start) : pass.scan(start);
            registry.localPartitions().drain();
        } while (hasMore
                && registry.timeSlice().nowMs() < endMs
                && committer.pressure() == CommitSchedule.Pressure.NONE
                && registry.tasks().stream().noneMatch(Task::isSaturated));
        // The next owner of a task waits for the open transactions with its offsets.
        executor.renewOffsets();
        if (committer.hasUncommittedOutputs()) {
            // Without a transaction, the progress could become durable before the rows.
            committer.commit();
        }
        fills.write(registry.outputs(), pass.key, hasMore ? pass.position() : Fills.DONE, executor.nowMs());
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
    private final class Pass implements ChangelogReader.RecordReceiver {
        private final FillStep step;
        private final Task task;
        private final String key;
        private final List<Header> headers = new ArrayList<>();
        private final Row record = Row.reusable();
        private @Nullable TableScan table;
        private @Nullable ChangelogReader reader;
        private @Nullable TaskInput input;
        private long offset;

        Pass(FillStep step, Task task, String key) {
            this.step = step;
            this.task = task;
            this.key = key;
        }

        boolean scan(String start) {
            table = table == null ? task.fill().scan(step, start) : table;
            return table.advance(row -> task.fill().forward(step, row));
        }

        boolean replay(String start) {
            RecordQueue queue = registry.queues().get(partition());
            if (queue == null) {
                return false;
            }
            if (reader == null) {
                reader = logClient.changelog(step.input(), task.id().partition());
                input = task.addSource(step.input());
                offset = start.isEmpty() ? 0 : Long.parseLong(start);
            }
            long end = Math.min(queue.position(), reader.endOffset());
            offset = Math.max(offset, reader.beginningOffset());
            offset = offset < end ? reader.read(offset, end, this) : offset;
            return offset < end;
        }

        private TopicPartition partition() {
            return new TopicPartition(step.input(), task.id().partition());
        }

        @Override
        public boolean needsHeaders() {
            return true;
        }

        @Override
        public void acceptHeader(String name, byte @Nullable [] value) {
            headers.add(new RecordHeader(name, value));
        }

        @Override
        public void accept(
                long timestampMs, byte[] keys, int keyAt, int keyLength, byte[] values, int valueAt, int valueLength) {
            record.key().wrapBytes(keys, keyAt, keyLength);
            record.value().wrapBytes(values, valueAt, valueLength);
            Objects.requireNonNull(input)
                    .replay(record.reuse(timestampMs, List.copyOf(headers), null), partition(), offset);
            headers.clear();
        }

        String position() {
            return table == null ? Long.toString(offset) : table.position();
        }

        void close() {
            if (reader != null) {
                reader.close();
            }
        }
    }
}
