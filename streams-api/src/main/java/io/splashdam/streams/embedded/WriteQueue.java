package io.splashdam.streams.embedded;

import io.splashdam.broker.local.LocalClient;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the records of a writer. While one group is being appended, the next one accumulates
 * (docs/internals/design/journal.md).
 *
 * <pre>
 *   add ─► open group ─ sender ─► appended groups ─ completer ─► futures and their callbacks
 * </pre>
 *
 * <p>Thread-safe. The lock gives the records their order, and is not held during an append or a callback.
 */
final class WriteQueue {
    private static final long MAX_PENDING_BYTES = 8 << 20;

    /** If the callbacks of a group take longer, another thread continues. They may be waiting for a later future. */
    private static final long MAX_CALLBACK_NS = 10_000_000;

    private final LocalClient client;
    private final Queue<RecordGroup> appended = new ArrayDeque<>();
    private RecordGroup open = new RecordGroup();
    private long addedBytes;
    private long appendedBytes;
    private long completedBytes;
    private boolean hasSender;
    private boolean isClosed;

    /** Identifies the only completer that may take another group. */
    private @Nullable Object completer;

    private long progressNs;
    private volatile @Nullable KafkaException failure;

    WriteQueue(LocalClient client) {
        this.client = client;
    }

    synchronized CompletableFuture<RecordMetadata> add(TopicWriter.Prepared record) {
        while (!isClosed && addedBytes - finishedBytes() >= MAX_PENDING_BYTES) {
            await(0);
        }
        requireOpen();
        if (!hasSender) {
            ClientThread.POOL.execute(this::send);
            hasSender = true;
        }
        CompletableFuture<RecordMetadata> ack = open.add(record);
        addedBytes += record.bytes;
        return ack;
    }

    /** Slow callbacks slow down the program, but a callback does not wait for callbacks, such as itself. */
    private long finishedBytes() {
        return Thread.currentThread() instanceof ClientThread ? appendedBytes : completedBytes;
    }

    private void send() {
        for (RecordGroup group = nextToSend(null); group != null; group = nextToSend(group)) {
            group.append(client, cause -> failure = cause);
        }
    }

    private synchronized @Nullable RecordGroup nextToSend(@Nullable RecordGroup previous) {
        if (previous != null) {
            appended.add(previous);
            appendedBytes += previous.bytes();
            notifyAll();
            do {
                ensureCompleter();
                // Ends when the futures are complete, so that the threads that awaited them can join the next group.
                await(1);
            } while (!appended.isEmpty() && open.bytes() == 0);
        }
        RecordGroup next = open;
        open = new RecordGroup();
        hasSender = next.bytes() > 0;
        return hasSender ? next : null;
    }

    private void ensureCompleter() {
        if (completer == null || System.nanoTime() - progressNs > MAX_CALLBACK_NS) {
            Object id = new Object();
            RecordGroup first = appended.element();
            completer = id;
            progressNs = System.nanoTime();
            ClientThread.POOL.execute(() -> {
                for (RecordGroup group = first; group != null; group = nextToComplete(id, group)) {
                    group.complete();
                }
            });
        }
    }

    private synchronized @Nullable RecordGroup nextToComplete(Object id, RecordGroup previous) {
        if (appended.remove(previous)) {
            completedBytes += previous.bytes();
            progressNs = System.nanoTime();
            notifyAll();
        }
        if (!id.equals(completer)) {
            return null;
        }
        completer = appended.isEmpty() ? null : id;
        return appended.peek();
    }

    /** Waits for the records that have been added so far. Returns the last failure of any record, or null. */
    synchronized @Nullable KafkaException drain() {
        long target = addedBytes;
        while (finishedBytes() < target) {
            await(0);
        }
        return failure;
    }

    synchronized void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("Cannot write, because the writer or its broker has been closed");
        }
    }

    /** Refuses further records. The pending records are still sent. */
    synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    private void await(long timeoutMs) {
        try {
            wait(timeoutMs);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }
}
