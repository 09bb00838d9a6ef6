package io.splashdam.broker.share.delivery;

import java.util.ArrayList;
import java.util.List;

/**
 * Selects the records for one fetch, in the order of their offsets. It selects the same records as Kafka's brokers do,
 * except that it skips offsets without a deliverable record. Used once.
 */
final class Selector {
    /** The most records that come into flight at once, even if a producer's batch has more. */
    private static final int MAX_NEW_RECORDS = 10_000;

    private static final long UNLIMITED = Long.MAX_VALUE;

    private final InFlightRanges ranges;
    private final List<LogBatch> log;
    private final Demand demand;
    private final DeliveryRules rules;

    private final List<OffsetRange> newBatches = new ArrayList<>();
    private final List<AcquiredRecords> acquired = new ArrayList<>();
    private final List<OffsetRange> skipped = new ArrayList<>();

    /** The number of records that may still be selected. */
    private long wanted;

    private boolean hasTaken;
    private long lastOffset = -1;

    /** The index of the first batch of the log that has not been passed. */
    private int logIndex;

    Selector(InFlightRanges ranges, List<LogBatch> log, Demand demand, DeliveryRules rules) {
        this.ranges = ranges;
        this.log = log;
        this.demand = demand;
        this.rules = rules;
    }

    /**
     * Selects records from {@code nextOffset} on.
     *
     * @param freeLocks how many more offsets may come into flight; records in flight are selected even if it is 0
     */
    Selection select(long nextOffset, long freeLocks) {
        long endOfLog = log.getLast().offsets().last();
        long last = freeLocks > 0 ? endOfLog : Math.min(endOfLog, ranges.lastOffset());
        wanted = freeLocks > 0 ? Math.min(demand.maxRecords(), freeLocks) : demand.maxRecords();

        long offset = Math.max(nextOffset, log.get(0).offsets().first());
        skip(new OffsetRange(nextOffset, offset - 1));
        while (offset <= last && wanted > 0) {
            InFlightRange range = ranges.at(offset);
            offset = range == null
                    ? selectNew(offset, Math.min(last, ranges.firstOffsetAfter(offset) - 1))
                    : selectAgain(range.batch(), new OffsetRange(offset, last));
        }
        return new Selection(newBatches, acquired, skipped, lastOffset);
    }

    /** Selects records that are not in flight, up to {@code limit} at most. Returns the offset after them. */
    private long selectNew(long first, long limit) {
        long last = Math.min(endOfBatch(first + wanted - 1), Math.min(limit, first + MAX_NEW_RECORDS - 1));
        if (demand.isRecordLimit()) {
            newBatches.add(new OffsetRange(first, last));
            take(new OffsetRange(first, Math.min(last, first + wanted - 1)), 1);
        } else {
            for (OffsetRange batch : divideByBatchSize(first, last)) {
                newBatches.add(batch);
                take(batch, 1);
            }
        }
        return last + 1;
    }

    /** Returns the last offset of the log's batch that contains an offset, or the offset itself if there is none. */
    private long endOfBatch(long offset) {
        for (LogBatch batch : log.subList(logIndex, log.size())) {
            if (batch.offsets().last() >= offset) {
                return batch.offsets().first() <= offset ? batch.offsets().last() : offset;
            }
        }
        return offset;
    }

    /** Divides offsets where a batch of the log begins, into parts of at least the member's batch size. */
    private List<OffsetRange> divideByBatchSize(long first, long last) {
        List<OffsetRange> parts = new ArrayList<>();
        long partFirst = first;
        for (LogBatch batch : log.subList(logIndex, log.size())) {
            long border = batch.offsets().first();
            if (border <= last && border - partFirst >= Math.max(1, demand.batchSize())) {
                parts.add(new OffsetRange(partFirst, border - 1));
                partFirst = border;
            }
        }
        parts.add(new OffsetRange(partFirst, last));
        return parts;
    }

    /**
     * Selects the available records of a batch in flight, and returns the offset after the batch. Records that have
     * failed often are not mixed with those of other batches.
     */
    private long selectAgain(OffsetRange batch, OffsetRange readable) {
        List<InFlightRange> available = ranges.within(batch.intersection(readable));
        available.removeIf(range -> !range.isAvailable());
        boolean isThrottled = available.stream().anyMatch(range -> range.deliveryCount() >= rules.throttledFromCount());
        if (!isThrottled || !hasTaken) {
            takeAvailable(batch, available);
        }
        if (isThrottled) {
            wanted = 0;
        }
        return batch.last() + 1;
    }

    /**
     * Takes fewer records the more often they have failed, so that one bad record does not use up the deliveries of its
     * neighbors. With a limit of 5, a batch of 100 is delivered whole three times, then in halves, then one by one.
     */
    private void takeAvailable(OffsetRange batch, List<InFlightRange> available) {
        long taken = 0;
        long most = UNLIMITED;
        for (InFlightRange range : available) {
            boolean isAlone = rules.isDeliveredAlone(range.deliveryCount());
            if (isAlone && taken > 0) {
                return;
            }
            int halvings = range.deliveryCount() - rules.throttledFromCount() + 1;
            if (halvings > 0 && most == UNLIMITED) {
                most = Math.max(1, batch.size() >> halvings);
            }

            long count = isAlone ? 1 : range.offsets().size();
            if (most > taken) {
                count = Math.min(count, most - taken);
            }
            if (demand.isRecordLimit()) {
                count = Math.min(count, wanted);
            }
            long first = range.offsets().first();
            take(new OffsetRange(first, first + count - 1), range.deliveryCount() + 1);
            taken += count;
            if (isAlone || taken == most || (demand.isRecordLimit() && wanted == 0)) {
                return;
            }
        }
    }

    /** Acquires the deliverable records among the offsets, and skips the other offsets. */
    private void take(OffsetRange offsets, int deliveryCount) {
        hasTaken = true;
        wanted -= offsets.size();
        long offset = offsets.first();
        while (offset <= offsets.last()) {
            LogBatch batch = nextBatch(offset);
            OffsetRange part = batch.offsets().intersection(new OffsetRange(offset, offsets.last()));
            skip(new OffsetRange(offset, Math.min(part.first() - 1, offsets.last())));
            if (!batch.isDeliverable()) {
                skip(part);
            } else if (!part.isEmpty()) {
                acquire(part, deliveryCount);
            }
            offset = batch.offsets().last() + 1;
        }
    }

    /** Returns the batch that contains an offset, or the one after it if compaction has removed the offset. */
    private LogBatch nextBatch(long offset) {
        while (log.get(logIndex).offsets().last() < offset) {
            logIndex++;
        }
        return log.get(logIndex);
    }

    private void acquire(OffsetRange offsets, int deliveryCount) {
        lastOffset = offsets.last();
        AcquiredRecords previous = acquired.isEmpty() ? null : acquired.getLast();
        if (previous != null
                && previous.deliveryCount() == deliveryCount
                && previous.offsets().last() + 1 == offsets.first()) {
            acquired.set(
                    acquired.size() - 1, new AcquiredRecords(previous.offsets().spanWith(offsets), deliveryCount));
        } else {
            acquired.add(new AcquiredRecords(offsets, deliveryCount));
        }
    }

    private void skip(OffsetRange offsets) {
        if (!offsets.isEmpty()) {
            lastOffset = offsets.last();
            skipped.add(offsets);
        }
    }
}
