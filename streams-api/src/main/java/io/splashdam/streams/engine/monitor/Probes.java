package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.Probe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes each call to the probes of all looks into a task. Its final field makes them visible to the task's thread. */
record Probes(List<Probe> all) implements Probe {
    @Override
    public void onEnter(String node, Observed record) {
        all.forEach(probe -> probe.onEnter(node, record));
    }

    @Override
    public void onExit(String node) {
        all.forEach(probe -> probe.onExit(node));
    }

    @Override
    public void onForward(String node, Observed record) {
        all.forEach(probe -> probe.onForward(node, record));
    }

    @Override
    public void onReason(String node, StepReason reason, @Nullable Observed record) {
        all.forEach(probe -> probe.onReason(node, reason, record));
    }

    @Override
    public void onFailure(String node, Exception failure) {
        all.forEach(probe -> probe.onFailure(node, failure));
    }
}
