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

    /** Names a node by its call alone, because the other nodes of its step may not have been added yet. */
    String callLabel(String node) {
        CallSite site = nodes.get(node);
        if (site == null) {
            return node;
        }
        return CallSite.isGenerated(node) ? site.toString() : site.method() + " " + node + " (" + site.place() + ")";
    }

    String storeLabel(String store) {
        CallSite site = stores.get(store);
        if (site == null) {
            return store;
        }
        return CallSite.isGenerated(store) ? "of " + site : store + " of " + site;
    }
}
