package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.log.segment.CheckedScanner;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.producer.CompletedTransaction;
import io.splashdam.broker.producer.CorruptSnapshotException;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.supervision.Progress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the producer snapshots of a log, one file per offset. Restores the producer states from the newest snapshot
 * and the batches after it. Owned by the append thread, and before that by recovery.
 */
public final class ProducerSnapshots {
    private static final Logger log = LoggerFactory.getLogger(ProducerSnapshots.class);

    private final Disk disk;
    private final String directory;
    private final Queue<String> unforced = new ConcurrentLinkedQueue<>();
    /**
     * The offset of the newest snapshot within a segment, or -1. At most one such snapshot is kept; those at the start
     * of a segment are not counted.
     */
    private long newestWithin = -1;

    /** Creates an accessor for the snapshots in the directory of a log. */
    public ProducerSnapshots(Disk disk, String directory) {
        this.disk = disk;
        this.directory = directory;
    }

    private String path(long offset) {
        return directory + '/' + LogFiles.name(offset) + LogFiles.SNAPSHOT;
    }

    /** Writes a snapshot of the producer states at {@code offset}. */
    void write(ProducerStates producers, long offset, boolean isSegmentBegin) throws IOException {
        LogFiles.writeAt(disk, path(offset), 0, ByteBuffer.wrap(producers.snapshot()), false);
        unforced.add(path(offset));
        if (newestWithin >= 0 && newestWithin != offset) {
            disk.delete(path(newestWithin));
        }
        newestWithin = isSegmentBegin ? -1 : offset;
    }

    /**
     * Forces new snapshots, but not their names. If a snapshot is lost in a power failure, the next start reads more of
     * the log. Called by the checkpointer.
     */
    void force() throws IOException {
        for (String path = unforced.poll(); path != null; path = unforced.poll()) {
            if (disk.exists(path)) {
                try (DiskFile file = disk.openBriefly(path)) {
                    file.force();
                }
            }
        }
    }

    /** Deletes the snapshots above {@code offset} after a truncation. The caller must force the directory. */
    public void deleteAfter(long offset) throws IOException {
        for (long snapshot : offsets()) {
            if (snapshot > offset) {
                disk.delete(path(snapshot));
            }
        }
        if (newestWithin > offset) {
            newestWithin = -1;
        }
    }

    private List<Long> offsets() throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (String name : disk.list(directory)) {
            long offset = LogFiles.offsetOf(name, LogFiles.SNAPSHOT);
            if (offset >= 0) {
                offsets.add(offset);
            }
        }
        return offsets;
    }

    /**
     * Restores the producer states at {@code end} from the newest valid snapshot and the batches after it.
     *
     * @param abortsKnownTo the transaction indexes are complete below this offset. Aborted transactions whose markers
     *     are at or above it are added to them
     */
    ProducerStates load(Segment[] segments, LogEnd end, long abortsKnownTo) throws IOException {
        if (segments[0].baseOffset() == end.offset()) {
            return new ProducerStates();
        }
        List<Long> offsets = offsets();
        for (int i = offsets.size() - 1; i >= 0; i--) {
            long offset = offsets.get(i);
            if (offset <= end.offset() && offset > segments[0].baseOffset()) {
                ProducerStates snapshot = read(offset);
                // Batches before a snapshot are not read. A snapshot above abortsKnownTo would therefore miss aborted
                // transactions, unless no producer uses transactions.
                if (snapshot != null && (offset <= abortsKnownTo || !snapshot.hasTransactionalProducers())) {
                    newestWithin = offset;
                    replay(snapshot, segments, offset, end, abortsKnownTo);
                    return snapshot;
                }
            }
        }
        ProducerStates fold = new ProducerStates();
        replay(fold, segments, segments[0].baseOffset(), end, abortsKnownTo);
        return fold;
    }

    /**
     * Returns the highest offset up to {@code limit} at which no transaction is open. It goes back one snapshot at a
     * time, so it reads little more than the batches after the result.
     */
    long lastOffsetBetweenTransactions(Segment[] segments, LogEnd end, long limit) throws IOException {
        long first = segments[0].baseOffset();
        long to = limit;
        List<Long> offsets = offsets();
        for (int i = offsets.size() - 1; i >= 0; i--) {
            long from = offsets.get(i);
            ProducerStates snapshot = from <= to && from > first ? read(from) : null;
            if (snapshot != null) {
                long found = lastOffsetBetweenTransactions(snapshot, segments, from, to, end);
                if (found >= 0) {
                    return found;
                }
                to = from;
            }
        }
        return lastOffsetBetweenTransactions(new ProducerStates(), segments, first, to, end);
    }

    private static long lastOffsetBetweenTransactions(
            ProducerStates atFrom, Segment[] segments, long from, long to, LogEnd end) throws IOException {
        long[] found = {-1};
        replay(atFrom, segments, from, to, end, (segment, batch, ended) -> {
            // The batch begins the oldest open transaction, so none was open before it.
            found[0] = atFrom.firstOpenTransactionOffset() == batch.baseOffset() ? batch.baseOffset() : found[0];
        });
        return atFrom.firstOpenTransactionOffset() == ProducerStates.NO_OFFSET ? to : found[0];
    }

    private @Nullable ProducerStates read(long offset) throws IOException {
        ByteBuffer bytes = LogFiles.read(disk, path(offset));
        try {
            return ProducerStates.fromSnapshot(bytes.array());
        } catch (CorruptSnapshotException e) {
            log.warn("Ignoring the damaged producer snapshot {}: {}", path(offset), e.getMessage());
            disk.delete(path(offset));
            return null;
        }
    }

    /** Fills the empty transaction indexes of a log from its batches. */
    public static void findAborts(Segment[] segments, LogEnd end) throws IOException {
        replay(new ProducerStates(), segments, segments[0].baseOffset(), end, 0);
    }

    private static void replay(ProducerStates into, Segment[] segments, long from, LogEnd end, long abortsKnownTo)
            throws IOException {
        replay(into, segments, from, end.offset(), end, (segment, batch, ended) -> {
            if (ended != null && ended.isAborted() && ended.lastOffset() >= abortsKnownTo) {
                segment.transactions().add(AbortedTransaction.of(ended));
            }
        });
    }

    /** Receives each batch after it was applied, with the transaction that it has ended. */
    private interface Applied {
        void onBatch(Segment segment, BatchView batch, @Nullable CompletedTransaction ended) throws IOException;
    }

    private static void replay(ProducerStates into, Segment[] segments, long from, long to, LogEnd end, Applied applied)
            throws IOException {
        for (int i = 0; i < segments.length && segments[i].baseOffset() < to; i++) {
            Segment segment = segments[i];
            boolean isBefore = i + 1 < segments.length && segments[i + 1].baseOffset() <= from;
            if (isBefore || LogReader.limitOf(segment, end) == 0 || from >= to) {
                continue;
            }
            Progress.advance();
            try (CheckedScanner scanner = new CheckedScanner(segment, end)) {
                scanner.nearOffset(from);
                while (scanner.next() && scanner.batch().baseOffset() < to) {
                    BatchView batch = scanner.batch();
                    if (batch.baseOffset() >= from) {
                        applied.onBatch(segment, batch, into.append(batch.isControl() ? scanner.whole() : batch));
                    }
                }
            }
        }
    }
}
