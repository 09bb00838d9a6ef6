package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Decides how an application runs (docs/internals/order.md#the-planner). The start, {@code plan}, the test driver and the
 * simulation all use it. It has no side effects.
 *
 * <pre>
 *   topology ─► layOut ─► Draft ─► plan ─► ExecutionPlan
 *               one application    with the others of its pipeline: exchange, tasks, order, validation
 * </pre>
 */
public final class Planner {
    private Planner() {}

    /**
     * Rewrites the graph of one application. It refuses nothing, and topics may be missing.
     *
     * @param declared with the topics of its patterns
     */
    public static Draft layOut(ProcessorTopology declared, Semantics semantics, Catalog catalog) {
        Draft draft = new Draft(declared, semantics, catalog);
        IdForms.apply(draft);
        ForwardJoins.apply(draft);
        Cuts.apply(draft);
        TaskLimit.apply(draft);
        Partitioning.apply(draft);
        MoreThreads.apply(draft);
        OpenWindows.apply(draft);
        return draft;
    }

    /**
     * Returns the plan of an application.
     *
     * @param others the applications with which it keeps one order
     * @throws StartFailure if it cannot run
     */
    public static ExecutionPlan plan(Draft draft, List<OrderedApplication> others) {
        return plan(draft, others, Chain.NONE);
    }

    /** Like {@link #plan(Draft, List)}. Found applications change neither the exchange nor whether the plan can run. */
    public static ExecutionPlan plan(Draft draft, List<OrderedApplication> others, Chain chain) {
        Semantics semantics = draft.semantics();
        ToIntFunction<String> partitionCount = draft.catalog().partitionCount();
        ExchangeMode exchange = chooseExchange(draft, others);
        OrderPlan chained = order(draft, exchange, others, chain);
        OrderPlan order = chained.conflicts().isEmpty() ? chained : order(draft, exchange, others);
        TaskPlan tasks = TaskPlan.ofApplication(semantics.applicationId(), draft.topology(), partitionCount, exchange)
                .withOrder(order, partitionCount);
        ExecutionPlan plan = new ExecutionPlan(
                semantics,
                draft.topology(),
                draft.layout(),
                exchange,
                tasks,
                Stream.concat(draft.findings().stream(), order.warnings().stream())
                        .toList());
        if (!draft.conflicts().isEmpty()) {
            throw new StartFailure(
                    StartFailure.Kind.CHANGED_STATE, draft.conflicts().get(0));
        }
        Validation.checkPartitioner(draft, exchange);
        Validation.check(plan, draft.catalog());
        return plan;
    }

    /** Returns the exchange that is set. Otherwise it is the last one or the default, unless only another keeps the order or uses the threads. */
    public static ExchangeMode chooseExchange(Draft draft, List<OrderedApplication> others) {
        Semantics semantics = draft.semantics();
        ExchangeMode last = draft.catalog().exchange();
        if (semantics.exchange() != null
                || last == ExchangeMode.TOPIC
                || draft.topology().repartitions().isEmpty()) {
            return draft.likelyExchange();
        }
        if (draft.likelyExchange() == ExchangeMode.TOPIC
                && semantics.isByTime()
                && order(draft, ExchangeMode.PACKED, others).isOrdered()) {
            throw new StartFailure("Application " + semantics.applicationId()
                    + " has processing.order=time, but would get exchange=topic, with which a backlog can make"
                    + " records late. That is the default in the jar that replaces Kafka Streams. Set exchange=packed,"
                    + " or set processing.order=arrival");
        }
        if (draft.needsPackedForThreads()
                && order(draft, ExchangeMode.PACKED, others).isExact()) {
            return ExchangeMode.PACKED;
        }
        if (last != null
                && (!semantics.isByTime()
                        || order(draft, last, others).conflicts().isEmpty())) {
            return last;
        }
        // If neither keeps it, the refusal of the local exchange names a topic that the user can replace.
        return Stream.of(draft.likelyExchange(), ExchangeMode.PACKED)
                .filter(each -> order(draft, each, others).isExact())
                .findFirst()
                .orElse(ExchangeMode.LOCAL);
    }

    static OrderPlan order(Draft draft, ExchangeMode exchange, List<OrderedApplication> others) {
        return order(draft, exchange, others, Chain.NONE);
    }

    private static OrderPlan order(Draft draft, ExchangeMode exchange, List<OrderedApplication> others, Chain chain) {
        return draft.asMember(exchange)
                .map(own -> new OrderPlan(
                        own.id(),
                        own.isLocal(),
                        Stream.concat(Stream.of(own), others.stream()).toList(),
                        chain))
                .orElse(OrderPlan.ARRIVAL);
    }
}
