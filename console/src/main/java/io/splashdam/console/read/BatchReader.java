package io.splashdam.console.read;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.local.FetchedBatches;
import io.splashdam.broker.log.segment.AbortedTransaction;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.DecompressedTooLargeException;
import io.splashdam.broker.record.MalformedBatchException;
import io.splashdam.broker.record.RecordCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Reads the batches of a topic from the brokers of this cluster. */
final class BatchReader implements TopicReader {
    private static final int REST_OFFSETS = 128;
    private static final String DAMAGED = "the log is damaged";
    private static final String TOO_LARGE = "a batch is larger than the " + (LeaderLogs.MAX_BATCH_BYTES >> 20)
            + " MB that the console reads with this heap; splashdam consume reads it";

    private final LeaderLogs logs;
    private final IntConsumer rest;
    private final BatchView batch = new BatchView();
    private final RecordCursor cursor = new RecordCursor(LeaderLogs.MAX_BATCH_BYTES);

    /** Creates a reader that calls {@code rest} with the size of each batch that it has read, and with 0 within large ones. */
    BatchReader(Broker broker, TopicImage topic, IntConsumer rest) {
        this.logs = new LeaderLogs(broker, topic);
        this.rest = rest;
    }

    @Override
    public long start(int partition) {
        return logs.offset(partition, BrokerRequests.EARLIEST, IsolationLevel.READ_UNCOMMITTED);
    }

    @Override
    public long end(int partition) {
        return logs.offset(partition, BrokerRequests.LATEST, IsolationLevel.READ_UNCOMMITTED);
    }

    @Override
    public long stableEnd(int partition) {
        return logs.offset(partition, BrokerRequests.LATEST, IsolationLevel.READ_COMMITTED);
    }

    @Override
    public long offsetForTime(int partition, long timestampMs) {
        return logs.offset(partition, Math.max(0, timestampMs), IsolationLevel.READ_UNCOMMITTED);
    }

    @Override
    public long read(int partition, long from, long to, Visitor visitor) {
        long position = from;
        // The size of unreadable data is unknown, so the steps over it grow. The first retries with a single batch.
        long step = 0;
        while (position < to && !visitor.isFull()) {
            try {
                position = fetch(partition, position, to, step > 0 || to - position == 1, visitor);
                step = 0;
            } catch (IOException e) {
                position = step == 0 ? position : skip(partition, position, to, step, e, visitor);
                step += 1 + step / 4;
            }
        }
        return Math.min(position, to);
    }

    private long skip(int partition, long from, long to, long step, IOException cause, Visitor visitor) {
        requireEnd(partition, to);
        long start = start(partition);
        Gap gap = from < start
                ? new Gap(partition, from, Math.min(start, to), Gap.DELETED)
                : new Gap(
                        partition,
                        from,
                        Math.min(from + step, to),
                        cause instanceof LeaderLogs.TooLargeException ? TOO_LARGE : DAMAGED);
        visitor.onGap(gap);
        return gap.to();
    }

    private void requireEnd(int partition, long offset) {
        if (end(partition) < offset) {
            throw new UnavailableException("the log now ends before offset " + offset);
        }
    }

    private long fetch(int partition, long from, long to, boolean isSingle, Visitor visitor) throws IOException {
        FetchedBatches fetched = logs.fetch(partition, from, isSingle, IsolationLevel.READ_COMMITTED);
        boolean isStable = fetched.batches().hasRemaining();
        if (!isStable) {
            requireEnd(partition, to);
            fetched = logs.fetch(partition, from, isSingle, IsolationLevel.READ_UNCOMMITTED);
        }
        if (!fetched.batches().hasRemaining()) {
            // Compaction has removed the remaining records.
            return to;
        }
        List<AbortedTransaction> aborted = new ArrayList<>(fetched.aborted());
        long position = from;
        for (int at = 0;
                position < to
                        && !visitor.isFull()
                        && batch.wrap(fetched.batches(), at).isComplete();
                at += batch.sizeBytes()) {
            if (batch.isControl()) {
                aborted.removeIf(this::includesBatch);
            } else if (batch.baseOffset() < to) {
                visit(partition, position, to, outcome(isStable, aborted), visitor);
            }
            position = batch.nextOffset();
            rest.accept(batch.sizeBytes());
        }
        return position;
    }

    private Outcome outcome(boolean isStable, List<AbortedTransaction> aborted) {
        if (!batch.isTransactional()) {
            return Outcome.NONE;
        }
        if (!aborted.isEmpty() && aborted.stream().anyMatch(this::includesBatch)) {
            return Outcome.ABORTED;
        }
        return isStable ? Outcome.COMMITTED : Outcome.OPEN;
    }

    private boolean includesBatch(AbortedTransaction transaction) {
        return transaction.producerId() == batch.producerId() && transaction.firstOffset() <= batch.lastOffset();
    }

    private void visit(int partition, long from, long to, Outcome outcome, Visitor visitor) {
        long next = from;
        try {
            cursor.open(batch);
            while (cursor.next() && cursor.record().offset() < to) {
                if (cursor.record().offset() >= from) {
                    visitor.onRecord(cursor.record(), outcome);
                    next = cursor.record().offset() + 1;
                    if (next % REST_OFFSETS == 0) {
                        rest.accept(0);
                    }
                }
            }
        } catch (MalformedBatchException e) {
            String reason = e instanceof DecompressedTooLargeException ? TOO_LARGE : DAMAGED;
            visitor.onGap(new Gap(partition, next, Math.min(to, batch.nextOffset()), reason));
        }
    }
}
