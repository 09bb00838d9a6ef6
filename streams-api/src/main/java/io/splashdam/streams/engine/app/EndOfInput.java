package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Notifies the operators of an application that the input has ended, in topological order. Each operator receives all
 * upstream output before it is notified, so that no window closes before its last record.
 *
 * <p>Owned by the thread that ends the application.
 */
public final class EndOfInput {
    private final Lifecycle app;
    private final List<NodeRef> steps = new ArrayList<>();
    // The results of the current step, one for each thread.
    private final List<CompletableFuture<Boolean>> futures = new ArrayList<>();
    private int next;

    private record NodeRef(int subTopology, String node) {}

    /** Creates the steps for some sub-topologies of a started application, which are given in topological order. */
    public EndOfInput(Lifecycle app, List<SubTopology> parts) {
        this.app = app;
        for (SubTopology part : parts) {
            for (TopologyNode topologyNode : part.nodes()) {
                steps.add(new NodeRef(part.id(), topologyNode.name()));
            }
        }
    }

    /** Continues where the last call stopped. Returns true if all operators have been notified, or false on timeout. */
    public boolean run(Duration timeout) throws InterruptedException {
        List<StreamThread> threads = app.started().threads();
        CatchUp catchUp = new CatchUp(app);
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (next < steps.size()) {
            if (futures.isEmpty()) {
                NodeRef step = steps.get(next);
                threads.forEach(thread -> futures.add(thread.endInput(step.subTopology(), step.node())));
            }
            boolean hasForwarded = false;
            for (CompletableFuture<Boolean> future : futures) {
                try {
                    hasForwarded |= future.get(Math.max(1, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    return false;
                } catch (ExecutionException e) {
                    throw new IllegalStateException("Expected a response from a stream thread, but it failed", e);
                }
            }
            if (hasForwarded && !catchUp.await(Duration.ofNanos(Math.max(1, deadlineNs - System.nanoTime())))) {
                return false;
            }
            futures.clear();
            next++;
        }
        return true;
    }
}
