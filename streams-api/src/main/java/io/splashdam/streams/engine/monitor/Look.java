package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.console.LookReport;
import io.splashdam.broker.console.LookReport.Entry;
import io.splashdam.streams.engine.metrics.ThisProcess;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Collects the next records of one step from all tasks of an instance.
 *
 * <p>A look takes the first {@link #MAX_INPUTS} inputs with their outputs. Many steps forward their results later, at a commit or at
 * the end of a window. A look therefore also takes single records, until it has its inputs and one of them has had an output.
 *
 * <p>Thread-safe, and without locks, because stream threads call it.
 */
final class Look {
    static final int MAX_INPUTS = 20;
    static final int MAX_OUTPUTS_PER_INPUT = 10;

    /** Limits the outputs without a known input, together with the records that are dropped before or after the call of the step. */
    static final int MAX_SINGLE_RECORDS = 20;

    private final String node;
    private final String label;
    private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inputs = new AtomicInteger();
    private final AtomicInteger singleRecords = new AtomicInteger();
    private volatile boolean hasImmediateOutputs;

    Look(String node, String label) {
        this.node = node;
        this.label = label;
    }

    /** Returns the main node of the step. */
    String node() {
        return node;
    }

    /** Returns true if the caller has to {@link #add} an entry for the next input. */
    boolean claimInput() {
        return claim(inputs, MAX_INPUTS);
    }

    /** Returns true if the caller has to {@link #add} an entry for a single record. */
    boolean claimSingleRecord() {
        return !isFull() && claim(singleRecords, MAX_SINGLE_RECORDS);
    }

    private static boolean claim(AtomicInteger claimed, int max) {
        return claimed.get() < max && claimed.getAndUpdate(count -> Math.min(max, count + 1)) < max;
    }

    void add(Entry entry) {
        if (entry.input() != null && !entry.outputs().isEmpty()) {
            hasImmediateOutputs = true;
        }
        entries.add(entry);
    }

    private boolean isFull() {
        return inputs.get() == MAX_INPUTS && (hasImmediateOutputs || singleRecords.get() == MAX_SINGLE_RECORDS);
    }

    /** Returns true if the look takes no more records, and those that it has taken have left the step. */
    boolean isComplete() {
        return isFull() && entries.size() == MAX_INPUTS + singleRecords.get();
    }

    LookReport report() {
        boolean isComplete = isComplete();
        return new LookReport(ThisProcess.NAME, node, label, List.copyOf(entries), isComplete);
    }
}
