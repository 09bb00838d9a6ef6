package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.InstanceReport.Calls;
import io.splashdam.broker.console.WaitingResults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sums up the meters of the tasks of an instance. The sums include tasks that have been closed, so that {@link #totals}
 * never decrease. {@link #counts} omit the work that a restart has rolled back.
 *
 * <p>Thread-safe. The lock keeps a task from being counted twice while it is closed.
 */
public final class AppMeter {
    private final List<TaskMeter> tasks = new CopyOnWriteArrayList<>();
    private final Map<String, Totals> ofClosedTasks = new HashMap<>();
    private final Map<String, NodeCounts> countsOfClosedTasks = new HashMap<>();

    /** The waiting results of the tasks that their threads ran when they were closed, by task id and node. */
    private final Map<String, Map<String, WaitingResults>> waitingAtClose = new HashMap<>();

    private final Map<String, AbsentFields> absentFields = new ConcurrentHashMap<>();
    private final DropCounts drops;
    private final InputLags lags = new InputLags();
    private final LongAdder commits = new LongAdder();
    private final LongAdder commitNs = new LongAdder();
    private Function<TaskMeter, @Nullable Probe> probes = task -> null;

    /**
     * Holds the sums of one operator.
     *
     * @param rolledBack the part of {@code records} that a restart has discarded
     */
    public record Totals(long records, long rolledBack, long busyNs, long serdeNs, long errors, Calls calls) {
        /** The sums of an operator that has done nothing. */
        public static final Totals NONE = new Totals(0, 0, 0, 0, 0, Calls.NONE);

        /** Returns the records without those that were rolled back, so that each counts once. */
        public long netRecords() {
            return records - rolledBack;
        }

        Totals plus(Totals other) {
            return new Totals(
                    records + other.records,
                    rolledBack + other.rolledBack,
                    busyNs + other.busyNs,
                    serdeNs + other.serdeNs,
                    errors + other.errors,
                    calls.plus(other.calls));
        }
    }

    AppMeter(DropCounts drops) {
        this.drops = drops;
    }

    /** Called before the operators of a task are created. */
    public synchronized void add(TaskMeter task) {
        task.shareAbsentFields(absentFields);
        tasks.add(task);
        task.setProbe(probes.apply(task));
    }

    /** Replaces the probes of all present and future tasks. The function is called with the lock of this object. */
    public synchronized void setProbes(Function<TaskMeter, @Nullable Probe> ofTask) {
        probes = ofTask;
        tasks.forEach(task -> task.setProbe(ofTask.apply(task)));
    }

    /** Returns the warnings of a node about the fields that its records lack, by the labels of the fields. */
    public Map<String, String> fieldWarnings(String node) {
        AbsentFields fields = absentFields.get(node);
        return fields == null ? Map.of() : fields.warnings();
    }

    /** Called when a task has been closed. */
    public synchronized void remove(TaskMeter task) {
        if (!tasks.remove(task)) {
            return;
        }
        addTo(ofClosedTasks, task, Calls::counters);
        if (task.isRestarted()) {
            task.operators().forEach(this::addCommitted);
        } else {
            addCounts(countsOfClosedTasks, task);
        }
    }

    private void addCommitted(OperatorMeter operator) {
        countsOfClosedTasks.merge(operator.name, operator.committedCounts(), NodeCounts::plus);
        ofClosedTasks.merge(
                operator.name, new Totals(0, operator.uncommittedRecords(), 0, 0, 0, Calls.NONE), Totals::plus);
        operator.rollBack(drops);
    }

    /** Keeps the waiting results of a task, so that they can be read when the instance has been closed. */
    public synchronized void keepWaitingResults(TaskMeter task) {
        waitingAtClose.put(task.id(), task.waitingResults());
    }

    /** Counts an exception of an operator that has stopped a thread. */
    public synchronized void onFailure(String operator) {
        ofClosedTasks.merge(operator, new Totals(0, 0, 0, 0, 1, Calls.NONE), Totals::plus);
    }

    /** Counts a successful commit with the time from its beginning. */
    public void onCommitted(long elapsedNs) {
        commits.increment();
        commitNs.add(elapsedNs);
    }

    /** Adds time to the operators that run now. Returns false if none does. Must be called by only one thread. */
    public boolean sample(long elapsedNs) {
        boolean isBusy = false;
        for (TaskMeter task : tasks) {
            isBusy |= task.sample(elapsedNs);
        }
        return isBusy;
    }

    /** Returns a number that changes when records are processed. */
    public long progress() {
        long records = 0;
        for (TaskMeter task : tasks) {
            for (OperatorMeter operator : task.operators()) {
                records += operator.records;
            }
        }
        return records;
    }

    /** Returns the sums by the names of the operators. */
    public synchronized Map<String, Totals> totals() {
        Map<String, Totals> all = new HashMap<>(ofClosedTasks);
        tasks.forEach(task -> addTo(all, task, calls -> calls));
        return all;
    }

    private static void addTo(Map<String, Totals> sums, TaskMeter task, UnaryOperator<Calls> kept) {
        for (OperatorMeter each : task.operators()) {
            sums.merge(
                    each.name,
                    new Totals(each.records, 0, each.busyNs, each.serdeNs, each.errors, kept.apply(each.calls())),
                    Totals::plus);
        }
    }

    /** Returns what has become of the records, by the names of the nodes. */
    public synchronized Map<String, NodeCounts> counts() {
        Map<String, NodeCounts> all = new HashMap<>(countsOfClosedTasks);
        tasks.forEach(task -> addCounts(all, task));
        return all;
    }

    /** Reads children before their parents, for the reason of {@link OperatorMeter#counts}. */
    private static void addCounts(Map<String, NodeCounts> sums, TaskMeter task) {
        for (int i = task.operators().size() - 1; i >= 0; i--) {
            OperatorMeter operator = task.operators().get(i);
            sums.merge(operator.name, operator.counts(), NodeCounts::plus);
        }
    }

    /** Returns the results that waited at the last count, by the names of the operators that have any. */
    public synchronized Map<String, WaitingResults> waitingResults() {
        Map<String, Map<String, WaitingResults>> byTask = new HashMap<>(tasks.isEmpty() ? waitingAtClose : Map.of());
        tasks.forEach(task -> byTask.put(task.id(), task.waitingResults()));
        Map<String, WaitingResults> sums = new TreeMap<>();
        for (Map<String, WaitingResults> ofTask : byTask.values()) {
            ofTask.forEach((node, results) -> sums.merge(node, results, WaitingResults::plus));
        }
        return sums;
    }

    /** Returns the open tasks. */
    public List<TaskMeter> tasks() {
        return new ArrayList<>(tasks);
    }

    public InputLags lags() {
        return lags;
    }

    public long commits() {
        return commits.sum();
    }

    public long commitNs() {
        return commitNs.sum();
    }
}
