package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.InstanceReport.Calls;
import io.splashdam.broker.console.JoinReport;
import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.DroppedRecords.Cause;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work of one operator in one task, and tells the task's meter while it runs.
 *
 * <p>Written by the thread that runs the task, except the sampled times. The fields are not volatile, because they are
 * written for each record. Other threads may read values that are slightly out of date.
 */
public final class OperatorMeter {
    private static final StepReason[] REASONS = StepReason.values();
    private static final Cause[] CAUSES = Cause.values();

    final String name;
    long records;
    long errors;

    /** Null unless the operator makes calls or retries records. */
    private volatile @Nullable CallMeter calls;

    /** Written by the thread that takes the samples. */
    volatile long busyNs;

    /** The part of {@link #busyNs} that was spent in serdes. */
    volatile long serdeNs;

    private final TaskMeter task;
    private final int index;
    private long otherCalls;
    private long forwarded;

    /** Null while nobody looks. It is set by other threads, and the task's thread may see a change late. */
    @Nullable
    Probe probe;

    /** The records that were meant for the operator, but were merged or skipped on their way. */
    private long undelivered;

    private final long[] reasons = new long[REASONS.length];
    private final long[] drops = new long[CAUSES.length];
    private volatile Supplier<JoinReport> join = () -> JoinReport.NONE;
    private Checkpoint committed = new Checkpoint(0, NodeCounts.NONE, drops.clone());
    private Checkpoint committing = committed;

    /** Holds the counts at the beginning of a commit. The array is never changed or compared. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Checkpoint(long records, NodeCounts counts, long[] drops) {}

    OperatorMeter(TaskMeter task, int index, String name) {
        this.task = task;
        this.index = index;
        this.name = name;
    }

    public String name() {
        return name;
    }

    /** Returns the observer of the task, or null while nobody looks into one of its steps. */
    public @Nullable Probe probe() {
        return probe;
    }

    /** Called before the operator processes a record. Returns the argument for {@link #exit}. */
    public int enterWithRecord() {
        records++;
        return task.enter(index);
    }

    /** Called before the operator does other work. Returns the argument for {@link #exit}. */
    public int enter() {
        otherCalls++;
        return task.enter(index);
    }

    /** Called when the operator has returned, or has thrown an exception. */
    public void exit(int caller) {
        task.exit(caller);
    }

    /** Runs work of the operator that no single record has caused, such as a punctuation, and returns its result. */
    public <T> T call(Supplier<T> work) {
        task.clearRecordIfIdle();
        int caller = enter();
        try {
            return work.get();
        } finally {
            exit(caller);
        }
    }

    /** Runs work like {@link #call}. */
    public void run(Runnable work) {
        boolean unused = call(() -> {
            work.run();
            return true;
        });
    }

    /** Creates the meter for the calls or retries of the operator. */
    public CallMeter addCalls() {
        CallMeter added = new CallMeter();
        calls = added;
        return added;
    }

    Calls calls() {
        CallMeter meter = calls;
        return meter == null ? Calls.NONE : meter.read();
    }

    /** Counts an exception after which a handler has let the task continue. */
    public void onError() {
        errors++;
    }

    /** Counts a record that the operator forwards to its children. */
    public void onForwarded() {
        forwarded++;
    }

    /** Counts a record that the operator does not forward, or not in the usual form. */
    public void count(StepReason reason) {
        count(reason, null);
    }

    /** Counts a reason for a record that may have waited, and so need not be the one that the operator has just received. */
    public void count(StepReason reason, Probe.@Nullable Observed record) {
        reasons[reason.ordinal()]++;
        Probe observer = probe;
        if (observer != null) {
            observer.onReason(name, reason, record);
        }
    }

    /** Notes a record that {@link DropCounts} has counted, so that it can be {@linkplain #rollBack rolled back}. */
    public void onDropped(Cause cause) {
        drops[cause.ordinal()]++;
    }

    /** Counts a record as received although the operator is not called with it. The caller also counts its reason. */
    public void onUndelivered() {
        undelivered++;
    }

    /** Sets the source of the matches of a join. Other threads call it. */
    public void setJoin(Supplier<JoinReport> report) {
        join = report;
    }

    /** Reads the input last, so that a record in progress does not look like an added one. */
    NodeCounts counts() {
        long out = forwarded;
        Map<StepReason, Long> counted = new EnumMap<>(StepReason.class);
        for (StepReason reason : REASONS) {
            if (reasons[reason.ordinal()] > 0) {
                counted.put(reason, reasons[reason.ordinal()]);
            }
        }
        JoinReport matches = join.get();
        return new NodeCounts(records + undelivered, out, counted, matches);
    }

    void onCommitBegun() {
        committing = new Checkpoint(records, counts(), drops.clone());
    }

    void onCommitted() {
        committed = committing;
    }

    NodeCounts committedCounts() {
        return committed.counts();
    }

    long uncommittedRecords() {
        return records - committed.records();
    }

    /** Subtracts the records that the operator has dropped since the last commit. */
    void rollBack(DropCounts counts) {
        for (Cause cause : CAUSES) {
            counts.rollBack(name, cause, drops[cause.ordinal()] - committed.drops()[cause.ordinal()]);
        }
    }

    /** Returns a number that changes with each call of the operator. */
    long callNumber() {
        return records + otherCalls;
    }
}
