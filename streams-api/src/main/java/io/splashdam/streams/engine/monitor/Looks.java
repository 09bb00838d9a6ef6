package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.console.LookReport;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.Probe;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.StepNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Begins and ends the looks into the steps of an instance (docs/internals/design/monitoring.md). A task has a probe
 * only while a look needs its records.
 *
 * <p>Thread-safe. The lock orders the requests of viewers and the checks of the monitor; stream threads never take it.
 */
public final class Looks {
    /** A further viewer ends the look that has not been read for the longest time. */
    static final int MAX_VIEWERS = 16;

    /** The look of a viewer ends if it is not read for this time. */
    static final long EXPIRY_NS = 15_000_000_000L;

    private final AppMeter meter;
    private final Supplier<ProcessorTopology> topology;
    private final List<Attached> attached = new ArrayList<>();

    /** In the order of their last requests. */
    private final Map<List<String>, Viewer> viewers = new LinkedHashMap<>();

    private record Viewer(Look look, long readNs) {}

    /** Holds the probes of a look, which keep their state when other looks begin or end. Guarded by the lock of the meter. */
    private static final class Attached {
        final Look look;
        final Map<TaskMeter, Probe> probes = new WeakHashMap<>();
        private ProcessorTopology known;
        private @Nullable StepNodes step;

        Attached(Look look, ProcessorTopology topology, StepNodes step) {
            this.look = look;
            this.known = topology;
            this.step = step;
        }

        /** Finds the step again in a new topology. The start of an instance adds repartitionings, for example. */
        @Nullable
        StepNodes stepIn(ProcessorTopology topology) {
            if (!topology.equals(known)) {
                known = topology;
                step = StepNodes.containing(topology, look.node()).orElse(null);
            }
            return step;
        }
    }

    public Looks(AppMeter meter, Supplier<ProcessorTopology> topology) {
        this.meter = meter;
        this.topology = topology;
    }

    /** Begins a look that does not expire, and returns a supplier of its reports. The node must exist. */
    public synchronized Supplier<LookReport> open(String node) {
        Look look = begin(node);
        if (look == null) {
            throw new IllegalArgumentException("Expected a node of the topology, but found " + node);
        }
        return look::report;
    }

    /** Returns the report of a viewer's look, which begins with the first call. Returns null if there is no such node. */
    public synchronized @Nullable LookReport read(String id, String node, long nowNs) {
        List<String> key = List.of(id, node);
        Viewer known = viewers.remove(key);
        Look look = known == null ? begin(node) : known.look();
        if (look == null) {
            return null;
        }
        viewers.put(key, new Viewer(look, nowNs));
        check(nowNs);
        return look.report();
    }

    private @Nullable Look begin(String node) {
        ProcessorTopology current = topology.get();
        StepNodes step = StepNodes.containing(current, node).orElse(null);
        if (step == null) {
            return null;
        }
        Look look = new Look(step.main().name(), step.label(current));
        attached.add(new Attached(look, current, step));
        setProbes();
        return look;
    }

    /** Forgets the looks that have expired, and removes the probes of these looks and of complete ones. */
    synchronized void check(long nowNs) {
        List<Look> ended = new ArrayList<>();
        for (var oldest = viewers.values().iterator(); oldest.hasNext(); ) {
            Viewer viewer = oldest.next();
            if (viewers.size() > MAX_VIEWERS || nowNs - viewer.readNs() > EXPIRY_NS) {
                ended.add(viewer.look());
                oldest.remove();
            }
        }
        if (attached.removeIf(each -> ended.contains(each.look) || each.look.isComplete())) {
            setProbes();
        }
    }

    private void setProbes() {
        List<Attached> looks = List.copyOf(attached);
        meter.setProbes(task -> probeOf(task, looks));
    }

    private @Nullable Probe probeOf(TaskMeter task, List<Attached> looks) {
        List<Probe> probes = new ArrayList<>();
        for (Attached each : looks) {
            StepNodes step = each.stepIn(topology.get());
            if (step != null && step.nodes().anyMatch(node -> task.has(node.name()))) {
                probes.add(each.probes.computeIfAbsent(task, any -> new StepProbe(each.look, step, task.id())));
            }
        }
        return probes.isEmpty() ? null : new Probes(probes);
    }
}
