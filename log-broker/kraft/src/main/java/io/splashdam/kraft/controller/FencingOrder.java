package io.splashdam.kraft.controller;

import io.splashdam.kraft.rpc.Ports.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Decides which brokers the {@link FailureDetector} fences, and in which order. Pure. */
final class FencingOrder {
    private FencingOrder() {}

    /**
     * Returns the brokers to fence. Silent brokers normally keep their session.
     *
     * <p>When a cluster starts after a crash of all nodes, the brokers that are fenced last remain the eligible leaders of their
     * partitions. They should be those that will return. Silent machines are therefore fenced first in that case, and the broker
     * in the controller's own process last.
     *
     * @param brokers the state of each broker that is not fenced
     */
    static List<Integer> of(Map<Integer, State> brokers, int controllerId) {
        List<Integer> order = new ArrayList<>();
        if (brokers.containsValue(State.REFUSED) && !brokers.containsValue(State.OPEN)) {
            order.addAll(inState(brokers, State.SILENT));
        }
        order.addAll(inState(brokers, State.REFUSED));
        order.sort(Comparator.comparing(id -> id == controllerId));
        return order;
    }

    private static List<Integer> inState(Map<Integer, State> brokers, State state) {
        return brokers.keySet().stream()
                .filter(id -> brokers.get(id) == state)
                .sorted()
                .toList();
    }
}
