package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Replaces the local exchange of an embedded application by the packed one, if more of its threads can then work and the
 * results stay the same (docs/internals/design/exchange.md). It is the last pass and changes no graph, so the state
 * fits both exchanges.
 */
final class MoreThreads {
    private MoreThreads() {}

    static void apply(Draft draft) {
        if (mayChoose(draft) && keepsState(draft) && isPackedBetter(draft)) {
            draft.usePackedForThreads();
        }
    }

    private static boolean mayChoose(Draft draft) {
        Semantics semantics = draft.semantics();
        return semantics.threads().count() > 1
                && !semantics.threads().hasGroups()
                && semantics.exchange() == null
                && draft.likelyExchange() == ExchangeMode.LOCAL
                && draft.mayRewrite()
                && !draft.topology().repartitions().isEmpty();
    }

    /** Stored calls, and stores without a changelog, depend on which tasks have committed together. */
    private static boolean keepsState(Draft draft) {
        List<SubTopology> subTopologies = draft.topology().subTopologies();
        return draft.catalog().exchange() == null
                || (subTopologies.stream()
                                .flatMap(subTopology -> subTopology.stores().stream())
                                .allMatch(StoreSpec::isLogged)
                        && subTopologies.stream()
                                .flatMap(subTopology -> subTopology.nodes().stream())
                                .noneMatch(OperatorKind.ASYNC::is));
    }

    private static boolean isPackedBetter(Draft draft) {
        try {
            ThreadPlan packed = threads(draft, ExchangeMode.PACKED);
            return packed.widestStage() > 1
                    && packed.tasks().order().isExact()
                    && packed.working() > threads(draft, ExchangeMode.LOCAL).working();
        } catch (StartFailure e) {
            // The planner reports it later.
            return false;
        }
    }

    private static ThreadPlan threads(Draft draft, ExchangeMode exchange) {
        Semantics semantics = draft.semantics();
        ToIntFunction<String> partitionCount = draft.catalog().partitionCount();
        OrderPlan order = Planner.order(draft, exchange, List.of());
        TaskPlan tasks = TaskPlan.ofApplication(semantics.applicationId(), draft.topology(), partitionCount, exchange)
                .withOrder(order, partitionCount);
        return new ThreadPlan(semantics.threads(), draft.topology(), tasks, exchange);
    }
}
