package io.splashdam.streams.engine.topology;

import java.util.HashMap;
import java.util.Map;

/** Holds the calls that have added the nodes and the stores of a topology, by their names. */
record CallSites(Map<String, CallSite> nodes, Map<String, CallSite> stores) {
    CallSites() {
        this(new HashMap<>(), new HashMap<>());
    }

    /** Returns an immutable copy. */
    CallSites copy() {
        return new CallSites(Map.copyOf(nodes), Map.copyOf(stores));
    }

    String nodeLabel(String node) {
        CallSite site = nodes.get(node);
        return site == null ? node : site.label(node);
    }

    String storeLabel(String store) {
        CallSite site = stores.get(store);
        return site == null ? store : store + " of " + site;
    }
}
