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
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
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
            hasMore = pass.step.kind() == FillStep.Kind.INPUT ? pass.replay(start) : pass.scan(start);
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
    private final class Pass {
        private final FillStep step;
        private final List<Long> ends;
        private final Task task;
        private final String key;
        private final List<Cursor> cursors = new ArrayList<>();
        private @Nullable TableScan table;

        Pass(Fills.Fill fill, Task task, String key) {
            this.step = fill.step();
            this.ends = fill.ends();
            this.task = task;
            this.key = key;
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
            Cursor oldest;
            do {
                oldest = cursors.stream()
                        .filter(Cursor::hasNext)
                        .min(Cursor.BY_TIME)
                        .orElse(null);
            } while (oldest != null && oldest.forward());
            return oldest != null;
        }

        private void open(int number, long offset, long end, IntPredicate isWanted) {
            var partition = new TopicPartition(step.input(), number);
            TaskInput input = task.addSource(step.input());
            ObjLongConsumer<Row> target = (row, at) -> input.replay(row, partition, at, isWanted);
            cursors.add(new Cursor(logClient.changelog(step.input(), number), offset, end, target));
        }

        String position() {
            return table == null ? Long.toString(cursors.get(0).nextOffset) : table.position();
        }

        void close() {
            cursors.forEach(cursor -> cursor.reader.close());
        }
    }

    /** Reads a partition record by record. */
    private static final class Cursor implements ChangelogReader.RecordReceiver {
        static final Comparator<Cursor> BY_TIME =
                Comparator.comparingLong(cursor -> cursor.rows.element().timestampMs());

        private final ChangelogReader reader;
        private final long end;
        private final ObjLongConsumer<Row> target;
        private final List<Header> headers = new ArrayList<>();

        // The rows have been read between these two offsets.
        private final Deque<Row> rows = new ArrayDeque<>();
        private long offset;
        private long nextOffset;

        Cursor(ChangelogReader reader, long start, long end, ObjLongConsumer<Row> target) {
            this.reader = reader;
            this.nextOffset = start;
            this.end = Math.min(end, reader.endOffset());
            this.target = target;
        }

        boolean hasNext() {
            while (rows.isEmpty() && nextOffset < end) {
                offset = Math.max(nextOffset, reader.beginningOffset());
                nextOffset = offset < end ? reader.read(offset, end, this) : end;
            }
            return !rows.isEmpty();
        }

        /** Forwards the next record. Returns false if it was the last of its batch. */
        boolean forward() {
            target.accept(rows.remove(), offset);
            return !rows.isEmpty();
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
            Row row = Row.reusable();
            row.key().wrapBytes(Arrays.copyOfRange(keys, keyAt, keyAt + keyLength));
            byte[] value = valueLength < 0 ? values : Arrays.copyOfRange(values, valueAt, valueAt + valueLength);
            row.value().wrapBytes(value, 0, valueLength);
            rows.add(row.reuse(timestampMs, List.copyOf(headers), null));
            headers.clear();
        }
    }
}
