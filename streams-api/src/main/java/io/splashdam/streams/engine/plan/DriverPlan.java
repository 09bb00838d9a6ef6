package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.time.OrderPlan;
import io.splashdam.streams.engine.time.Upstream;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.WritersFirst;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Says how a test driver runs a topology. It has the {@link OrderPlan} of an application, so that operators get the
 * same updates of tables, in the same order.
 *
 * @param isMerging true if paths meet again, and topics of the log have positions. A group of tasks then has to get
 *     all results of the groups before it at once
 */
public record DriverPlan(TaskPlan tasks, ExchangeMode exchange, boolean isMerging) {
    /** @param isByTime true for {@code processing.order=time} */
    public static DriverPlan of(
            String id,
            ProcessorTopology topology,
            ExchangeMode exchange,
            boolean isByTime,
            ToIntFunction<String> partitionCount) {
        TaskPlan tasks = TaskPlan.of(topology, partitionCount, exchange);
        if (exchange != ExchangeMode.LOCAL) {
            return new DriverPlan(tasks, exchange, false);
        }
        OrderPlan local = OrderPlan.alone(id, true, topology);
        OrderPlan packed = OrderPlan.alone(id, false, topology);
        boolean observesPaths = isByTime && local.observesPaths();
        // Time passes a packed topic only with the metadata of offsets, which a driver does not keep.
        boolean isTimed = topology.subTopologies().stream().anyMatch(part -> packed.isTimed(part.id()));
        if (observesPaths && !local.isExact() && packed.isExact() && !isTimed) {
            TaskPlan separate = TaskPlan.of(topology, partitionCount, ExchangeMode.PACKED);
            return new DriverPlan(separate.withOrder(packed, partitionCount), ExchangeMode.PACKED, true);
        }
        boolean hasHolds = topology.hasWatermarks()
                || !new Upstream(topology).delaysBeforeWindows(sink -> false).isEmpty()
                || (local.hasHoldsBeforeWindows() && isByTime);
        return new DriverPlan(
                hasHolds || observesPaths || (isByTime && local.isOrdered() && !isTimed)
                        ? tasks.withOrder(local, partitionCount)
                        : tasks,
                exchange,
                observesPaths && !local.mergedTopics().stream().allMatch(topology::isRepartition));
    }

    /** Returns the groups of sub-topologies in the order in which they run. */
    public List<List<SubTopology>> groups() {
        return isMerging ? WritersFirst.order(tasks.groups(), DriverPlan::feeds, DriverPlan::feeds) : tasks.groups();
    }

    private static boolean feeds(List<SubTopology> writers, List<SubTopology> readers) {
        return writers.stream()
                .flatMap(part -> part.sinks().stream())
                .anyMatch(sink -> readers.stream()
                        .flatMap(part -> part.sources().stream())
                        .anyMatch(source -> source.topics().contains(sink.topic())));
    }
}
