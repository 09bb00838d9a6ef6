package io.splashdam.console.report;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Waiting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Requests the reports of all nodes. A slow node delays only one round. Used by one thread at a time. */
public final class Reports {
    private static final long WAIT_MS = 2_000;

    private final NodeCalls.Remote<String, NodeReport> report;
    private final @Nullable AdminReports withoutConsole;
    private final Map<Integer, CompletableFuture<NodeReport>> pending = new HashMap<>();

    /** Also makes this node respond to the others. */
    public Reports(NodeCalls calls, LocalReport local, @Nullable AdminReports withoutConsole) {
        this.withoutConsole = withoutConsole;
        report = calls.define("report", String.class, NodeReport.class, unused -> local.create());
    }

    /** Returns the registered brokers in the order of their ids. */
    public List<NodeState> collect(ClusterImage image) {
        Membership membership = image.membership();
        Set<Integer> ids = new TreeSet<>(
                membership == null
                        ? Set.of(image.nodeId())
                        : membership.brokers().keySet());
        pending.keySet().retainAll(ids);
        List<CompletableFuture<NodeReport>> started = new ArrayList<>();
        for (int id : ids) {
            BrokerImage broker = image.broker(id);
            CompletableFuture<NodeReport> earlier = pending.get(id);
            if (id != image.nodeId() && broker != null && broker.isFenced()) {
                pending.put(id, CompletableFuture.failedFuture(Refusal.unavailable("Node " + id + " is fenced.")));
            } else if (earlier == null || earlier.isDone()) {
                CompletableFuture<NodeReport> next = start(id);
                pending.put(id, next);
                started.add(next);
            }
        }
        Waiting.atMost(WAIT_MS, started);
        return ids.stream()
                .map(id -> state(id, Objects.requireNonNull(pending.get(id))))
                .toList();
    }

    private CompletableFuture<NodeReport> start(int id) {
        return report.start(id, "")
                .exceptionallyCompose(failure -> withoutConsole != null
                                && failure.getCause() instanceof Refusal refusal
                                && refusal.status() == NodeCalls.NO_CONSOLE
                        ? withoutConsole.start(id)
                        : CompletableFuture.failedFuture(failure));
    }

    private static NodeState state(int id, CompletableFuture<NodeReport> report) {
        try {
            return report.isDone()
                    ? new NodeState(id, Waiting.resultOf(report, "The request to node " + id), "")
                    : new NodeState(id, null, "Node " + id + " does not respond.");
        } catch (Refusal refusal) {
            return new NodeState(id, null, refusal.getMessage());
        }
    }
}
