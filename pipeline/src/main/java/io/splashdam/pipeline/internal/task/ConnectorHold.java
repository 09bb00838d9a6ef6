package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Keeps the connectors of a runner from copying records until their pipeline is ready for them. Thread-safe. */
public final class ConnectorHold {
    private static final Set<ConnectorState> PASSIVE = Set.of(ConnectorState.EXHAUSTED, ConnectorState.STANDBY);

    private final List<ConnectorTask> tasks = new CopyOnWriteArrayList<>();
    private final Map<String, PendingReplacement> replacements = new HashMap<>();
    private @Nullable TargetOwner owner;
    private final Map<String, BooleanSupplier> delays = new HashMap<>();
    private boolean isHeld;

    public ConnectorHold() {}

    public synchronized void add(ConnectorTask task) {
        task.setHeld(isHeld);
        PendingReplacement replacement = replacements.get(task.name);
        if (replacement != null && task instanceof SinkTask sink) {
            sink.preconditions().setReplacement(replacement);
        }
        if (owner != null && task instanceof SinkTask sink) {
            sink.preconditions().setOwner(owner);
        }
        if (task instanceof SinkTask sink) {
            sink.preconditions().delayUntil(delays.getOrDefault(task.name, () -> true));
        }
        tasks.add(task);
    }

    /** Lets the sinks that are started later check and record to which log their targets belong. */
    public synchronized void setOwner(TargetOwner ofTargets) {
        owner = ofTargets;
    }

    /** Lets a sink that is started later replace its target. */
    public synchronized void replace(String name, PendingReplacement replacement) {
        replacements.put(name, replacement);
    }

    /** Keeps a sink that is started later from opening its target and reading its offsets, until a condition holds. */
    public synchronized void delay(String name, BooleanSupplier isReady) {
        delays.put(name, isReady);
    }

    /** Lets the connectors that are started later open their systems, but copy nothing until {@link #release}. */
    public synchronized void hold() {
        isHeld = true;
    }

    /** Returns true if each connector has been opened, stands by, or retries after a temporary failure. */
    public boolean isOpen() {
        return tasks.stream().allMatch(ConnectorTask::hasTriedToOpen);
    }

    /** Ends a {@link #hold}. */
    public synchronized void release() {
        isHeld = false;
        tasks.forEach(task -> task.setHeld(false));
        tasks.stream().filter(ConnectorTask::isSource).forEach(ConnectorTask::setSnapshotFinished);
    }

    /** Ends a {@link #hold} for one source. */
    public void release(String name) {
        task(name).setHeld(false);
    }

    /** Ends a {@link #hold} for the sources to which clients send their records. */
    public void releaseReceivers() {
        receivers().forEach(task -> task.setHeld(false));
    }

    public boolean hasReceivers() {
        return receivers().findAny().isPresent();
    }

    private Stream<ConnectorTask> receivers() {
        return tasks.stream().filter(task -> task instanceof SourceTask source && source.reception != null);
    }

    /**
     * Declares that a held source copies rows.
     *
     * @param marks returns the headers with the logical time of the rows of each transaction, in the thread of the source
     */
    public void markWith(String name, Supplier<List<Header>> marks) {
        if (task(name) instanceof SourceTask source) {
            source.markWith(marks);
        }
    }

    /** Lets the other processes of the pipeline stop waiting for a source that runs in this one. */
    public void setSnapshotFinished(String name) {
        task(name).setSnapshotFinished();
    }

    /** Returns true after {@link #setSnapshotFinished} or {@link #release()}, in this process or in the one that runs the source. */
    public boolean isSnapshotFinished(String name) {
        return task(name).isSnapshotFinished();
    }

    /** Returns true if a source in this process has committed the input that it has found at its start. */
    public boolean hasCopiedExistingInput(String name) {
        return task(name).hasCopiedExistingInput();
    }

    /** Returns true if each source of this process is working, and has no backlog. */
    public boolean areSourcesCurrent() {
        return tasks.stream().filter(ConnectorTask::isSource).allMatch(task -> switch (task.state()) {
            case RUNNING -> task.isCurrent();
            case STANDBY, EXHAUSTED -> true;
            case STARTING, PAUSED, RETRYING, FAILED, STOPPED -> false;
        });
    }

    /** Returns the least {@link SourceTask#copiedMs} of some sources. Those that have ended or run in another process do not count. */
    public long copiedMs(Set<String> names) {
        long leastMs = Long.MAX_VALUE;
        for (ConnectorTask task : tasks) {
            if (task instanceof SourceTask source && names.contains(task.name) && !PASSIVE.contains(task.state())) {
                leastMs = Math.min(leastMs, source.copiedMs());
            }
        }
        return leastMs;
    }

    /** Returns a test for whether the sources that run in this process have committed what they can read now. */
    public BooleanSupplier sourcesCaughtUp() {
        // The poll that is in progress may have missed the latest data.
        Map<ConnectorTask, Long> wanted = tasks.stream()
                .filter(ConnectorTask::isSource)
                .collect(Collectors.toMap(task -> task, task -> task.idlePolls() + 2));
        return () -> wanted.entrySet().stream()
                .allMatch(each -> each.getKey().idlePolls() >= each.getValue()
                        || PASSIVE.contains(each.getKey().status().state()));
    }

    private ConnectorTask task(String name) {
        return tasks.stream().filter(task -> task.name.equals(name)).findAny().orElseThrow();
    }
}
