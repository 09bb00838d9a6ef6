package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.InstanceReport.Calls;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work of one operator in one task, and tells the task's meter while it runs.
 *
 * <p>Written by the thread that runs the task, except the sampled times. The fields are not volatile, because they are
 * written for each record. Other threads may read values that are slightly out of date.
 */
public final class OperatorMeter {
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

    OperatorMeter(TaskMeter task, int index, String name) {
        this.task = task;
        this.index = index;
        this.name = name;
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

    /** Returns a number that changes with each call of the operator. */
    long callNumber() {
        return records + otherCalls;
    }
}
