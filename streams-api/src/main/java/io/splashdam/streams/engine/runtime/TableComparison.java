package io.splashdam.streams.engine.runtime;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.TableScan;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskInput;
import io.splashdam.streams.engine.topology.FillStep;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the rows of a task's table whose keys its topic no longer has. Compaction keeps the last record of each key, unless that is
 * a tombstone. A row without any record has therefore been deleted while the application was not reading
 * (docs/internals/design/retention.md).
 *
 * <pre>
 *   for each share of the rows:   hash their keys ─► mark those that the topic has ─► delete the others
 * </pre>
 *
 * <p>Equal hashes can keep a deleted row, but never delete another one. Owned by the task's thread.
 */
final class TableComparison {
    private static final Logger log = LoggerFactory.getLogger(TableComparison.class);

    /** The hashes of a share take 32 MiB. The topic is read once for each share. */
    private static final int MAX_SHARE_ROWS = 4 << 20;

    private final FillStep step;
    private final Task task;
    private final LogClient logClient;
    private final ByteSink buffer = new ByteSink(64);

    private Phase phase;
    private long deletedRows;
    private boolean hasFailed;

    /** Does a small piece of work, and returns the phase that continues it. */
    private interface Phase {
        @Nullable
        Phase advance();

        default void close() {}
    }

    /**
     * Holds the hashes of some consecutive rows.
     *
     * @param start the position of the first row in the table
     * @param end the position behind the last row, or null at the end of the table
     * @param found has the indexes of the sorted hashes that the topic has
     */
    private record Share(String start, @Nullable String end, long[] hashes, BitSet found) {
        /** Returns the index of a key that has not been found in the topic, or -1. */
        int indexOfMissing(Field key) {
            int index = Arrays.binarySearch(hashes, hash(key));
            return index < 0 || found.get(index) ? -1 : index;
        }
    }

    TableComparison(FillStep step, Task task, LogClient logClient) {
        this.step = step;
        this.task = task;
        this.logClient = logClient;
        // The stores may still be filled by earlier steps.
        this.phase = () -> new Hashing("");
    }

    /** Forwards at most one deletion. Returns false when the comparison has ended. */
    boolean advance() {
        Phase next = phase.advance();
        if (next == null && deletedRows > 0) {
            log.info(
                    "Task {} has deleted {} rows whose tombstones topic {} no longer has",
                    task.id(),
                    deletedRows,
                    step.input());
        }
        phase = next == null ? () -> null : next;
        return next != null;
    }

    /** Returns true if the comparison has ended without a result. */
    boolean hasFailed() {
        return hasFailed;
    }

    void close() {
        phase.close();
    }

    private @Nullable Phase after(Share share) {
        String end = share.end();
        return end == null ? null : new Hashing(end);
    }

    /** Returns the 64 bits of FNV-1a. */
    private static long hash(Field key) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < key.length(); i++) {
            hash = (hash ^ (key.bytes()[key.at() + i] & 0xff)) * 0x100000001b3L;
        }
        return hash;
    }

    private final class Hashing implements Phase {
        private final String start;
        private final TableScan table;
        private final LongStream.Builder hashes = LongStream.builder();
        private int rows;

        Hashing(String start) {
            this.start = start;
            this.table = task.fill().scan(step, start);
        }

        @Override
        public Phase advance() {
            boolean hasMore = table.advance(row -> {
                hashes.add(hash(row.key()));
                rows++;
            });
            if (hasMore && rows < MAX_SHARE_ROWS) {
                return this;
            }
            long[] sorted = hashes.build().toArray();
            Arrays.sort(sorted);
            return new Marking(new Share(start, hasMore ? table.position() : null, sorted, new BitSet()));
        }
    }

    /** Begins with the task's own partition, which usually has all keys. */
    private final class Marking implements Phase {
        private final Share share;
        private final TaskInput input = task.addSource(step.input());
        private final Codec<?> storedKeys = task.fill().keyCodec(step);
        private final int partitions = logClient.partitionCount(step.input());
        private int openedPartitions;
        private int missingRows;
        private @Nullable InputCursor cursor;

        Marking(Share share) {
            this.share = share;
            this.missingRows = share.hashes().length;
            // A topic that has just been deleted says nothing about the rows.
            hasFailed |= partitions <= 0;
        }

        @Override
        public @Nullable Phase advance() {
            InputCursor open = cursor;
            if (missingRows > 0 && !hasFailed && open != null && open.hasNext()) {
                var _ = open.forward();
                return this;
            }
            close();
            if (hasFailed) {
                return null;
            }
            if (missingRows == 0) {
                return after(share);
            }
            if (openedPartitions == partitions) {
                return new Deleting(share);
            }
            int partition = (task.id().partition() + openedPartitions++) % partitions;
            cursor = new InputCursor(
                    logClient.changelog(step.input(), partition), 0, Long.MAX_VALUE, (record, offset) -> mark(record));
            return this;
        }

        private void mark(Row record) {
            try {
                Field key = input.keyOf(record);
                int index = key.isNull() ? -1 : share.indexOfMissing(key.serialized(storedKeys, buffer));
                if (index >= 0) {
                    share.found().set(index);
                    missingRows--;
                }
            } catch (RuntimeException e) {
                // The key may be that of any row, so none must be deleted.
                hasFailed = true;
                log.warn(
                        "Task {} may keep deleted rows, because it cannot read a key of topic {}: {}. The next start tries again",
                        task.id(),
                        step.input(),
                        e.getMessage());
            }
        }

        @Override
        public void close() {
            if (cursor != null) {
                cursor.close();
                cursor = null;
            }
        }
    }

    private final class Deleting implements Phase {
        private final Share share;
        private final TableScan table;
        private int rows;

        Deleting(Share share) {
            this.share = share;
            this.table = task.fill().scan(step, share.start());
        }

        @Override
        public @Nullable Phase advance() {
            boolean hasMore = table.advance(this::deleteIfMissing);
            return hasMore && rows < share.hashes().length ? this : after(share);
        }

        /** The time of the tombstone is lost. It has followed all records that the task has processed. */
        private void deleteIfMissing(Row row) {
            rows++;
            if (share.indexOfMissing(row.key()) >= 0) {
                long timestampMs = Math.max(row.timestampMs(), task.streamTimeMs()) + 1;
                task.fill().forward(step, row.withValue(null).withTimestamp(timestampMs));
                deletedRows++;
            }
        }
    }
}
