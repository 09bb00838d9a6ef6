package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.InstanceReport.Waiting;
import io.splashdam.broker.console.WaitingResults;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.state.store.RawStore;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Shows other threads which operator of a task runs at the moment. They take samples, so that the task needs no clock
 * (docs/internals/design/monitoring.md).
 *
 * <p>Written by the thread that runs the task, without synchronization; see {@link OperatorMeter}.
 */
public final class TaskMeter {
    private static final Logger log = EscapingLogger.of(TaskMeter.class);
    private static final int IDLE = -1;

    private final String id;
    private final LongSupplier streamTimeMs;
    private final Map<String, OperatorMeter> byName = new LinkedHashMap<>();
    private final List<OperatorMeter> operators;
    private volatile List<RawStore> stores = List.of();
    private volatile Thread thread = Thread.currentThread();
    private volatile SerdeMeter serdes = SerdeMeter.ofCurrentThread();
    private @Nullable LogContext logContext = LogContext.ofCurrentThread();
    private volatile Waiting waiting = Waiting.NONE;
    private volatile String causeOfWait = "";
    private volatile Map<String, WaitingResults> waitingResults = Map.of();
    private final HotKey hotKey = new HotKey();
    private Map<String, AbsentFields> absentFields = new HashMap<>();
    private long stragglers;
    private long overtaken;
    private boolean hasMisplacedRecords;
    private boolean isRestarted;

    /** An index instead of a reference, because the garbage collector has to track each write of a reference. */
    private int running = IDLE;

    private @Nullable Supplier<@Nullable String> record;

    /**
     * Identifies one call of an operator.
     *
     * @param number differs between the calls of the operator
     */
    public record Call(TaskMeter task, String operator, long number) {}

    /** Creates the meter of a task that the calling thread runs. */
    public TaskMeter(String id, List<String> nodes, LongSupplier streamTimeMs) {
        this.id = id;
        this.streamTimeMs = streamTimeMs;
        nodes.forEach(node -> byName.put(node, new OperatorMeter(this, byName.size(), node)));
        this.operators = List.copyOf(byName.values());
    }

    /** Returns the meter of a node. */
    public OperatorMeter of(String node) {
        OperatorMeter meter = byName.get(node);
        if (meter == null) {
            throw new IllegalArgumentException("Expected a node of task " + id + ", but found " + node);
        }
        return meter;
    }

    /** Returns the sum of the records that the nodes have received. */
    public long records() {
        long sum = 0;
        for (OperatorMeter each : operators) {
            sum += each.records;
        }
        return sum;
    }

    /** Returns a number that changes with each call of a node. */
    public long calls() {
        return operators.stream().mapToLong(OperatorMeter::callNumber).sum();
    }

    /** Called when a commit of everything processed so far has begun. */
    public void onCommitBegun() {
        operators.forEach(OperatorMeter::onCommitBegun);
    }

    /** Called when that commit has succeeded. */
    public void onCommitted() {
        operators.forEach(OperatorMeter::onCommitted);
    }

    /** Called before the task is closed, if the records since its last commit will be processed and counted again. */
    public void onRestart() {
        isRestarted = true;
    }

    boolean isRestarted() {
        return isRestarted;
    }

    public void setWaitingResults(Map<String, WaitingResults> byNode) {
        waitingResults = byNode;
    }

    public void setStores(List<RawStore> opened) {
        stores = opened;
    }

    public void setWaiting(Waiting current) {
        waiting = current;
    }

    /** May be called by any thread. */
    public void setCauseOfWait(String cause) {
        causeOfWait = cause;
    }

    /** Counts a record that is processed after one with a later logical time. */
    public void onStraggler(boolean isOvertaken) {
        stragglers++;
        overtaken += isOvertaken ? 1 : 0;
    }

    /** Returns the fields that the records of a source lack. The tasks of an instance share the result. */
    public AbsentFields absentFields(String source) {
        return absentFields.computeIfAbsent(source, any -> new AbsentFields());
    }

    void shareAbsentFields(Map<String, AbsentFields> ofInstance) {
        absentFields = ofInstance;
    }

    /** Warns about a record that is in the wrong partition for its join. */
    public void onMisplacedRecord(String problem) {
        hasMisplacedRecords = true;
        log.warn("{}. With processing.order=arrival, such records miss their partners", problem);
    }

    public boolean hasMisplacedRecords() {
        return hasMisplacedRecords;
    }

    /** Called by a thread that takes over the task. */
    public void moveToCurrentThread() {
        thread = Thread.currentThread();
        serdes = SerdeMeter.ofCurrentThread();
        logContext = LogContext.ofCurrentThread();
    }

    /** Sets the function that describes the position of the current record. Other threads call it. */
    @SuppressWarnings("ReferenceEquality")
    public void setRecord(Supplier<@Nullable String> position) {
        if (record != position) {
            record = position;
        }
    }

    void clearRecordIfIdle() {
        if (running == IDLE) {
            record = null;
        }
    }

    /** Called before the thread works for another task. Returns the argument for {@link #resume}. */
    public int pause() {
        return enter(IDLE);
    }

    /** Called when the thread has returned from the other task. */
    public void resume(int operator) {
        nameInLog();
        exit(operator);
    }

    int enter(int operator) {
        int caller = running;
        if (caller == IDLE && operator != IDLE) {
            nameInLog();
        }
        running = operator;
        return caller;
    }

    private void nameInLog() {
        if (logContext != null) {
            logContext.enterTask(id);
        }
    }

    void exit(int caller) {
        running = caller;
    }

    // The following methods may be called by any thread.

    /** Returns true if the task runs this node. */
    public boolean has(String node) {
        return byName.containsKey(node);
    }

    /** Sets it for children before their parents, so that a probe that sees a record enter a node also sees it leave. */
    void setProbe(@Nullable Probe probe) {
        for (int i = operators.size() - 1; i >= 0; i--) {
            operators.get(i).probe = probe;
        }
    }

    /** Adds time to the operator that runs now. Returns false if none does. */
    boolean sample(long elapsedNs) {
        int index = running;
        long serdeNs = serdes.isInSerde ? elapsedNs : 0;
        if (index != IDLE) {
            OperatorMeter meter = operators.get(index);
            // Only one thread takes samples.
            meter.busyNs = meter.busyNs + elapsedNs;
            meter.serdeNs = meter.serdeNs + serdeNs;
            hotKey.requestSample();
        }
        return index != IDLE;
    }

    /** Returns the innermost call that is in progress, or null if there is none. */
    public @Nullable Call call() {
        int index = running;
        return index == IDLE
                ? null
                : new Call(this, operators.get(index).name, operators.get(index).callNumber());
    }

    /** Describes the position of the current record in the log. Null if no record is processed, or it has none. */
    public @Nullable String record() {
        Supplier<@Nullable String> position = record;
        return position == null ? null : position.get();
    }

    public Thread thread() {
        return thread;
    }

    public String id() {
        return id;
    }

    public List<RawStore> stores() {
        return stores;
    }

    /** Returns the time that closes the windows of the task. It is negative before the first record. */
    public long streamTimeMs() {
        return streamTimeMs.getAsLong();
    }

    public Waiting waiting() {
        Waiting now = waiting;
        return now.durationMs() == 0 || !now.cause().isEmpty()
                ? now
                : new Waiting(now.durationMs(), now.inputs(), now.otherInputs(), causeOfWait);
    }

    Map<String, WaitingResults> waitingResults() {
        return waitingResults;
    }

    public HotKey hotKey() {
        return hotKey;
    }

    public long overtaken() {
        return overtaken;
    }

    public long stragglers() {
        return stragglers;
    }

    List<OperatorMeter> operators() {
        return operators;
    }
}
