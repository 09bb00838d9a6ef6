package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.Renewals;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the writers whose unread input an application does not wait for, because they have been closed
 * (docs/internals/design/time.md). A hold keeps windows open in place of the wait. The writer of a table is still
 * awaited, because no hold gives a join the missing rows.
 *
 * <p>Used by one thread at a time.
 */
public final class StoppedWriters {
    private static final Logger log = LoggerFactory.getLogger(StoppedWriters.class);

    private final OrderPlan order;
    private final List<Vertex> vertices;
    private final Renewals renewals;

    /** Only grows, because the renewals are read again for each application that is added. */
    private final Set<String> followed = new HashSet<>();

    public StoppedWriters(TaskPlan plan, LogClient logClient) {
        this.order = plan.order();
        this.vertices = order.isOrdered()
                ? plan.partitions().keySet().stream().map(order::vertex).toList()
                : List.of();
        this.renewals = new Renewals(logClient, Chain.MAX_WAIT_MS);
    }

    /** Asks the log which of some applications have stopped, and need not be awaited. */
    public Set<String> among(Set<String> applicationIds, long nowMs) {
        Set<String> stopped = new HashSet<>(applicationIds);
        stopped.removeIf(id -> !order.isFound(id));
        // The records of this application would not carry the hold to the windows of a later one.
        if (stopped.isEmpty() || order.hasWindowsBehind() || vertices.stream().anyMatch(this::ignoresHolds)) {
            return Set.of();
        }
        followed.addAll(stopped);
        try {
            renewals.follow(followed);
        } catch (RuntimeException e) {
            // The discovery reports a topic that cannot be read.
            log.debug("Cannot check for stopped writers", e);
            return Set.of();
        }
        stopped.removeIf(id -> !renewals.hasStopped(id, nowMs));
        stopped.removeAll(writersOfTables());
        return stopped;
    }

    private boolean ignoresHolds(Vertex vertex) {
        ProcessorTopology topology = vertex.application().topology();
        return !order.isTimed(vertex.subTopology().id())
                && vertex.subTopology().nodes().stream()
                        .anyMatch(node -> node instanceof ProcessorNode own && OrderPlan.closesByTime(topology, own));
    }

    private Set<String> writersOfTables() {
        return vertices.stream()
                .flatMap(StoppedWriters::tableTopics)
                .flatMap(topic -> order.awaitedWriters(topic).stream())
                .flatMap(writer -> order.graph().upstream(writer).stream())
                .map(writer -> writer.application().id())
                .collect(Collectors.toSet());
    }

    private static Stream<String> tableTopics(Vertex vertex) {
        ProcessorTopology topology = vertex.application().topology();
        return vertex.subTopology().sources().stream()
                .filter(source -> topology.isReadAsTable(vertex.subTopology(), source))
                .flatMap(source -> source.topics().stream())
                .filter(topic -> !topology.isRepartition(topic));
    }
}
