package io.splashdam.console.report;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.MalformedBatchException;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeReport.Position;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Reads the first batches behind committed offsets. Used by one thread at a time. */
public final class Backlogs {
    private static final int MAX_BYTES = 64 << 10;
    private static final int MAX_DECOMPRESSED_BYTES = 4 << 20;
    private static final long WAIT_MS = 300;

    private final LocalClient client;
    private final Executor threads;
    private CompletableFuture<?> reading = CompletableFuture.completedFuture(true);
    private final Map<Position, Backlog> unclaimed = new ConcurrentHashMap<>();

    /** Uses at most one of the threads, because a read waits for a new leader. */
    public Backlogs(LocalClient client, Executor threads) {
        this.client = client;
        this.threads = threads;
    }

    /** Returns the backlogs that could be read quickly, and those that were too late for the last call. */
    public Map<Position, Backlog> read(Set<Position> positions) {
        unclaimed.keySet().retainAll(positions);
        if (reading.isDone()) {
            List<Position> missing = positions.stream()
                    .filter(each -> !unclaimed.containsKey(each))
                    .toList();
            reading = CompletableFuture.completedFuture(missing)
                    .thenAcceptAsync(all -> all.forEach(each -> unclaimed.put(each, read(each))), threads);
            Waiting.atMost(WAIT_MS, List.of(reading));
        }
        Map<Position, Backlog> found = new HashMap<>(unclaimed);
        unclaimed.keySet().removeAll(found.keySet());
        return found;
    }

    private Backlog read(Position from) {
        try (LocalReader reader = client.reader(from.topic(), from.partition(), from.offset())) {
            return count(reader.poll(MAX_BYTES, 0), from.offset(), reader.position());
        } catch (LocalException unreadable) {
            return new Backlog(from.offset(), -1, 0, from.offset());
        }
    }

    private static Backlog count(ByteBuffer batches, long from, long nextOffset) {
        BatchView batch = new BatchView();
        long firstOffset = nextOffset;
        long timestampMs = -1;
        long records = 0;
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            if (batch.wrap(batches, at).count() > 0 && records == 0) {
                firstOffset = Math.max(from, batch.baseOffset());
                timestampMs = timestampMs(batch, firstOffset);
            }
            records += Math.min(batch.count(), batch.nextOffset() - from);
        }
        return new Backlog(firstOffset, timestampMs, records, nextOffset);
    }

    private static long timestampMs(BatchView batch, long offset) {
        try {
            for (RecordCursor cursor = new RecordCursor(MAX_DECOMPRESSED_BYTES).open(batch); cursor.next(); ) {
                if (cursor.record().offset() >= offset) {
                    return cursor.record().timestampMs();
                }
            }
        } catch (MalformedBatchException tooLarge) {
            // The newest timestamp of the batch does not overstate the lag.
        }
        return batch.maxTimestamp();
    }
}
