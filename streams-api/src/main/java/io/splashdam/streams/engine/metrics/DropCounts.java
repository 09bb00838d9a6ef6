package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.DroppedRecords.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Counts the records that an instance has dropped or saved, by operator and cause. The counts outlast its tasks and threads.
 * Thread-safe.
 */
public final class DropCounts {
    private static final long REPORT_INTERVAL_MS = 10_000;

    private static final Set<Cause> LOSSES =
            Set.of(Cause.LATE, Cause.LATE_PARTITION_BEHIND, Cause.LATE_FOR_RESULT, Cause.LATE_FOR_TABLE);

    private final List<Entry> entries = new CopyOnWriteArrayList<>();
    private final Map<String, Lateness> lateness = new ConcurrentHashMap<>();

    /** The ends of the ranges that {@link #addDeleted} has counted. */
    private final Map<TopicPartition, Long> deletedTo = new HashMap<>();

    private volatile boolean areTotalsReportedByCaller;
    private volatile Consumer<DroppedRecords> firstDropListener = first -> {};

    /**
     * Describes an operator with too many late records. The texts have no final period.
     *
     * @param advice says why the records were late, and is the same for operators with the same cause; empty if {@code count} says it
     */
    public record LateLoss(String count, String advice) {
        @Override
        public String toString() {
            return advice.isEmpty() ? count : count + ". " + advice;
        }
    }

    /**
     * Describes the first record of an operator and cause. The texts have no final period.
     *
     * @param record its position and time
     */
    public record Example(String record, String remedy) {}

    private static final class Entry {
        final DroppedRecords first;
        final LongAdder count = new LongAdder();
        final LongAdder rolledBack = new LongAdder();
        long reportedCount;
        long reportedMs;

        Entry(DroppedRecords first) {
            this.first = first;
        }

        long netCount() {
            return count.sum() - rolledBack.sum();
        }

        DroppedRecords current() {
            return with(netCount());
        }

        DroppedRecords with(long records) {
            return new DroppedRecords(
                    first.operator(), first.label(), first.cause(), records, first.firstExample(), first.remedy());
        }
    }

    /**
     * Sets the listener for the first record of each operator and cause. It is called by the thread of the task, before the
     * offset of that record can be committed.
     */
    public void onFirstDrop(Consumer<DroppedRecords> listener) {
        firstDropListener = listener;
    }

    /** Returns the action that counts a record. The example is used only if no task has asked for this action before. */
    public synchronized Runnable counter(String operator, String label, Cause cause, Supplier<Example> example) {
        return entry(operator, label, cause, example).count::increment;
    }

    /** Counts the offsets before {@code to} that a source could not read. After a failed commit, it finds the same range again. */
    public synchronized void addDeleted(String source, String label, TopicPartition partition, long from, long to) {
        if (from < to && !Objects.equals(deletedTo.put(partition, to), to)) {
            String example = "topic " + partition.topic() + ", partition " + partition.partition() + ", offsets " + from
                    + " to " + (to - 1);
            entry(source, label, Cause.DELETED, () -> new Example(example, Cause.DELETED.remedy()))
                    .count
                    .add(to - from);
        }
    }

    private Entry entry(String operator, String label, Cause cause, Supplier<Example> example) {
        for (Entry entry : entries) {
            if (entry.first.operator().equals(operator) && entry.first.cause() == cause) {
                return entry;
            }
        }
        Example first = example.get();
        Entry added = new Entry(new DroppedRecords(operator, label, cause, 0, first.record(), first.remedy()));
        firstDropListener.accept(added.first);
        entries.add(added);
        return added;
    }

    /** Subtracts records that will be processed again. */
    void rollBack(String operator, Cause cause, long records) {
        for (Entry entry : entries) {
            if (entry.first.operator().equals(operator) && entry.first.cause() == cause) {
                entry.rolledBack.add(records);
            }
        }
    }

    /** Returns the counts like {@link #all}, but with the records that were rolled back, because a metric must not decrease. */
    public List<DroppedRecords> withRolledBack() {
        return entries.stream().map(entry -> entry.with(entry.count.sum())).toList();
    }

    /** Returns the counts in the order of their first records. Does not wait. */
    public List<DroppedRecords> all() {
        return entries.stream()
                .map(Entry::current)
                .filter(dropped -> dropped.count() > 0)
                .toList();
    }

    public Lateness lateness(String operator) {
        return lateness.computeIfAbsent(operator, any -> new Lateness());
    }

    /** Describes the records that were late for an operator, if they exceed a share of those that it has received. */
    public Optional<LateLoss> lateLoss(String operator, long received, double maxPercent) {
        List<DroppedRecords> late = all().stream()
                .filter(each -> each.operator().equals(operator) && LOSSES.contains(each.cause()))
                .toList();
        long count = late.stream().mapToLong(DroppedRecords::count).sum();
        double percent = Math.min(100, 100.0 * count / Math.max(1, received));
        if (percent <= maxPercent) {
            return Optional.empty();
        }
        String share = String.format(Locale.ROOT, "%.1f %%; late.records.max.percent=%s", percent, maxPercent);
        List<DroppedRecords> dropped = late.stream()
                .filter(each -> each.cause() != Cause.LATE_FOR_TABLE && each.cause() != Cause.LATE_FOR_RESULT)
                .toList();
        if (dropped.isEmpty()) {
            return Optional.of(new LateLoss(late.get(0) + " (" + share + ")", ""));
        }
        String text = String.format(
                Locale.ROOT,
                "Operator %s has dropped %,d of %,d records as late (%s)",
                late.get(0).label(),
                dropped.stream().mapToLong(DroppedRecords::count).sum(),
                received,
                share);
        return Optional.of(new LateLoss(text, lateness(operator).explanation()));
    }

    /** Declares that the caller has received the final counts, so that the log need not repeat its warnings at the end. */
    public void leaveTotalsToCaller() {
        areTotalsReportedByCaller = true;
    }

    /**
     * Returns the counts that have grown since they were last returned: new ones at once, and others at most every ten
     * seconds.
     *
     * @param isLast true to return all that have grown, unless {@link #leaveTotalsToCaller} has been called
     */
    public List<DroppedRecords> takeUnreported(long nowMs, boolean isLast) {
        if (entries.isEmpty()) {
            return List.of();
        }
        boolean needsTotals = isLast && !areTotalsReportedByCaller;
        List<DroppedRecords> due = new ArrayList<>();
        // All stream threads call this method, and each count is to be reported by one of them.
        synchronized (this) {
            for (Entry entry : entries) {
                boolean isDue = needsTotals
                        || entry.reportedCount == 0
                        || Math.abs(nowMs - entry.reportedMs) >= REPORT_INTERVAL_MS;
                if (isDue && entry.netCount() > entry.reportedCount) {
                    DroppedRecords current = entry.current();
                    due.add(current);
                    entry.reportedCount = current.count();
                    entry.reportedMs = nowMs;
                }
            }
        }
        return due;
    }

    /** Returns a time, in milliseconds since 1970, as examples show it. */
    public static String time(long timeMs) {
        return Instant.ofEpochMilli(timeMs).toString();
    }
}
