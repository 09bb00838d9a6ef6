package io.splashdam.registry;

import static io.splashdam.broker.cluster.ClusterImage.SCHEMAS_TOPIC;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.registry.Change.Decision;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Catalog} of one node equal to the log, and changes the log without a leader
 * (docs/internals/design/schemas.md). Each record names the revision on which it was decided. If two nodes write for
 * the same revision, all nodes apply the first record and ignore the second, whose writer decides again. A repeated or
 * delayed append is ignored for the same reason.
 *
 * <p>Thread-safe. Replay changes a copy of the catalog, so a slow query delays neither replay nor other queries.
 *
 * <p>Every node knows an acknowledged change at once. Only a permanently deleted id can stay readable on another node, until that node
 * receives a different request. A node that cannot read a record of a newer version responds with status 500 until it is updated.
 */
final class Replica {
    /** The key of each record is this prefix and the version of the format. Other records are skipped. */
    private static final String KEY_PREFIX = "splashdam.schemas.";

    private static final String KEY = KEY_PREFIX + 1;
    private static final RepeatLog errors = RepeatLog.of(Replica.class);

    private final SchemaLog log;
    private final InstantSource clock;
    private final long timeoutNs;
    private final long backoffNs;

    /** A second writer of the same node would only write a record that is ignored. */
    private final Lock writerLock = new ReentrantLock(true);

    private volatile boolean isClosed;
    private volatile Catalog catalog;

    /** The next offset to replay. It is changed after the catalog. */
    private volatile long position;

    /** The value of the record that this node is writing. Replay sets it to null when it applies that record. */
    private final AtomicReference<byte @Nullable []> proposal = new AtomicReference<>();

    private interface Attempt<T> {
        T run() throws IOException;
    }

    /** A request tries to reach the log for {@code timeoutMs}, with pauses of {@code backoffMs}. */
    Replica(SchemaLog log, Catalog catalog, InstantSource clock, long timeoutMs, long backoffMs) {
        this.log = log;
        this.catalog = catalog;
        this.clock = clock;
        this.timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        this.backoffNs = TimeUnit.MILLISECONDS.toNanos(backoffMs);
    }

    /** Runs a query on what this node knows, which may be outdated. */
    <R extends @Nullable Object> R peek(Function<Catalog, R> query) {
        return query.apply(catalog);
    }

    /** Runs a query that sees all changes which any node has acknowledged. */
    <R> R read(Function<Catalog, R> query) {
        catchUp(System.nanoTime() + timeoutNs);
        return peek(query);
    }

    /** Makes a decision, and returns it when its change is committed. It is made again if another node was first. */
    <R> Decision<R> change(Owner owner, Function<Catalog, Decision<R>> decide) {
        long deadlineNs = System.nanoTime() + timeoutNs;
        catchUp(deadlineNs);
        writerLock.lock();
        try {
            while (true) {
                Catalog current = catalog;
                Decision<R> decision = decide.apply(current);
                Change change = decision.change();
                if (change == null) {
                    return decision;
                }
                current.admit(change, owner);
                requireTime(deadlineNs, "too many changes are waiting");
                byte[] value = Json.bytes(new Change.Entry(current.revision(), owner.id(), change));
                proposal.set(value);
                readUpTo(repeat(deadlineNs, () -> log.append(batchOf(value))) + 1, deadlineNs);
                if (proposal.get() == null) {
                    return decision;
                }
            }
        } finally {
            writerLock.unlock();
        }
    }

    private ByteBuffer batchOf(byte[] value) {
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(BatchView.HEADER_BYTES));
        batch.append(clock.millis(), KEY.getBytes(UTF_8), value);
        return batch.build();
    }

    private void catchUp(long deadlineNs) {
        readUpTo(repeat(deadlineNs, this::end), deadlineNs);
    }

    private long end() throws IOException {
        long known = position;
        long end = log.end();
        if (end < known) {
            throw new IOException("it ends at offset " + end + ", but this node has read it up to " + known
                    + "; restart this node if an unclean election has removed records");
        }
        return end;
    }

    private void readUpTo(long end, long deadlineNs) {
        while (position < end) {
            repeat(deadlineNs, () -> {
                long from = position;
                if (from < end && replay(log.read(from)) == from) {
                    throw new IOException("offset " + from + " cannot be read");
                }
                return from;
            });
        }
    }

    /** Returns the new position. Another thread may have replayed the same batches meanwhile. */
    private synchronized long replay(ByteBuffer batches) {
        var next = new Catalog(catalog);
        long end = position;
        var batch = new BatchView();
        var cursor = new RecordCursor();
        try {
            for (int at = batches.position(); batch.wrap(batches, at).isComplete(); at += batch.sizeBytes()) {
                if (batch.nextOffset() > end) {
                    cursor.open(batch);
                    while (cursor.next()) {
                        replay(cursor.record(), next);
                    }
                    end = batch.nextOffset();
                }
            }
        } finally {
            catalog = next;
            position = end;
        }
        return end;
    }

    private void replay(RecordView record, Catalog next) {
        byte[] keyBytes = record.keyCopy();
        String key = keyBytes == null ? "" : new String(keyBytes, UTF_8);
        byte[] value = record.valueCopy();
        if (value == null || !key.startsWith(KEY_PREFIX)) {
            return;
        }
        Change.Entry entry = key.equals(KEY) ? Json.entry(value) : null;
        if (entry == null) {
            String message = "The schema registry has stopped at offset " + record.offset() + " of " + SCHEMAS_TOPIC
                    + ", because a newer version of Splashdam has written this record (" + key
                    + "); update this node.";
            errors.error("{}", message);
            throw new Refusal(Refusal.UNREADABLE_LOG, message);
        }
        if (entry.revision() > next.revision()) {
            errors.error(
                    "{}",
                    EventLine.of("schemas.lost")
                            .with("changes", entry.revision() - next.revision())
                            .with("offset", record.offset())
                            .with("remedy", "import the missing schemas with their ids, for example from a backup"));
        }
        if (next.replay(entry)) {
            proposal.updateAndGet(own -> Arrays.equals(value, own) ? null : own);
        }
    }

    private <T> T repeat(long deadlineNs, Attempt<T> attempt) {
        while (true) {
            try {
                return attempt.run();
            } catch (IOException e) {
                requireTime(deadlineNs, String.valueOf(e.getMessage()));
                LockSupport.parkNanos(backoffNs);
            }
        }
    }

    private void requireTime(long deadlineNs, String obstacle) {
        if (isClosed || System.nanoTime() - deadlineNs >= 0) {
            throw new Refusal(
                    Refusal.UNAVAILABLE,
                    "The topic " + SCHEMAS_TOPIC + " is not available ("
                            + (isClosed ? "this node is stopping" : obstacle)
                            + "); try again. A change may have taken effect.");
        }
    }

    /** Makes waiting requests give up. */
    void close() {
        isClosed = true;
    }
}
