package io.splashdam.console.search;

import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.console.read.BlockRows;
import io.splashdam.console.read.Gap;
import io.splashdam.console.read.Outcome;
import io.splashdam.console.read.TopicReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies a query to consecutive offsets, and keeps the results so that they can be used from the newest to the oldest. */
final class Window implements TopicReader.Visitor {
    private static final long TARGET_BYTES = 1 << 20;
    private static final int MAX_GROWTH = 4;

    /** Counts as the size of a gap, which limits the number of failed reads. */
    private static final long GAP_BYTES = 16 << 10;

    /** Summarizes the offsets from {@code from} to the next run. A search can pause between any two runs. */
    static final class Run {
        final long from;
        long timestampMs = Long.MAX_VALUE;
        long searched;
        long matches;
        long uncommitted;
        long notJson;

        @Nullable
        Gap gap;

        Run(long from) {
            this.from = from;
        }

        void add(Run other) {
            searched += other.searched;
            matches += other.matches;
            uncommitted += other.uncommitted;
            notJson += other.notJson;
        }
    }

    final Deque<Run> runs = new ArrayDeque<>();

    /** Stays empty if matches are listed. */
    final TimeHistogram histogram = new TimeHistogram();

    private final Query query;
    private final int partition;
    private final int limit;
    private long listed;
    private long bytes;

    /** Each of the newest {@code limit} matches gets its own run. With a limit of 0, matches are only counted. */
    Window(Query query, int partition, long from, int limit) {
        this.query = query;
        this.partition = partition;
        this.limit = limit;
        runs.push(new Run(from));
    }

    @Override
    public void onRecord(RecordView record, Outcome outcome) {
        bytes += record.sizeBytes();
        List<RowBlock.Row> rows = BlockRows.of(record);
        if (rows == null || rows.isEmpty()) {
            add(record, outcome, record.timestampMs(), isInTime(record.timestampMs()) && matches(record));
            return;
        }
        // A block has the time at which it was sent, so one of its rows stands for it.
        List<RowBlock.Row> inTime =
                rows.stream().filter(row -> isInTime(row.timestampMs())).toList();
        Optional<RowBlock.Row> match = BlockRows.firstMatch(inTime, record.offset(), this::matches);
        add(
                record,
                outcome,
                match.orElse((inTime.isEmpty() ? rows : inTime).get(0)).timestampMs(),
                match.isPresent());
    }

    private boolean matches(RecordView record) {
        return query.filter()
                .matches(
                        partition,
                        query.decoder() == null ? record : query.decoder().decode(record));
    }

    private void add(RecordView record, Outcome outcome, long timestampMs, boolean isAccepted) {
        boolean isInTime = isInTime(timestampMs);
        boolean isMatch = isAccepted && (query.includesUncommitted() || !outcome.isUncommitted());
        Run run = isMatch && limit > 0 ? list(record.offset()) : runs.element();
        if (run.searched++ == 0) {
            run.timestampMs = timestampMs;
        }
        run.matches += isMatch ? 1 : 0;
        run.uncommitted += isAccepted && !isMatch ? 1 : 0;
        run.notJson += isInTime && query.filter().wasNotJson() ? 1 : 0;
        String omission = query.decoder() == null ? null : query.decoder().takeOmission();
        if (omission != null) {
            long from = run.gap == null ? record.offset() : run.gap.from();
            run.gap = new Gap(partition, from, record.offset() + 1, omission);
        }
        if (isInTime && limit == 0) {
            histogram.add(timestampMs, isMatch ? 1 : 0);
        }
    }

    private boolean isInTime(long timestampMs) {
        return timestampMs >= query.fromMs() && timestampMs <= query.toMs();
    }

    private Run list(long offset) {
        if (++listed > limit) {
            // The oldest runs are read again for the next page.
            runs.removeLast();
            runs.removeLast();
        }
        return insert(offset, offset + 1);
    }

    private Run insert(long from, long to) {
        Run run = new Run(from);
        runs.push(run);
        runs.push(new Run(to));
        return run;
    }

    @Override
    public void onGap(Gap gap) {
        bytes += GAP_BYTES;
        insert(gap.from(), gap.to()).gap = gap;
    }

    @Override
    public boolean isFull() {
        return bytes > MAX_GROWTH * TARGET_BYTES;
    }

    /** Returns the size of the next window, given that of this one. */
    int nextSpan(long span) {
        long wanted = span * TARGET_BYTES / Math.max(bytes, TARGET_BYTES / MAX_GROWTH);
        return (int) Math.max(1, Math.min(wanted, listed > limit ? span : Range.MAX_SPAN));
    }
}
