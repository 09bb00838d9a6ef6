package io.splashdam.server.api.request;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.cluster.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The brokers of an image, as the clients of one listener see them. A single node is the only broker. Immutable. */
public final class ListenerView {
    private static final int NO_CONTROLLER = -1;

    private final ClusterImage image;
    private final Map<Integer, ListedBroker> brokers = new TreeMap<>();

    /** A broker that has the listener, with the address that it advertises there. */
    public record ListedBroker(Node node, @Nullable String rack, boolean isFenced) {}

    public ListenerView(ClusterImage image, String listener, Node self) {
        this.image = image;
        Membership membership = image.membership();
        if (membership == null) {
            brokers.put(self.id(), new ListedBroker(self, null, false));
            return;
        }
        for (BrokerImage broker : membership.brokers().values()) {
            Node node = broker.listeners().get(listener);
            if (node != null) {
                brokers.put(broker.id(), new ListedBroker(node, broker.rack(), broker.isFenced()));
            }
        }
    }

    public ClusterImage image() {
        return image;
    }

    /** Returns the brokers in the order of their ids. */
    public List<ListedBroker> brokers(boolean includesFenced) {
        List<ListedBroker> listed = new ArrayList<>();
        for (ListedBroker broker : brokers.values()) {
            if (includesFenced || !broker.isFenced()) {
                listed.add(broker);
            }
        }
        return listed;
    }

    /**
     * Returns the broker to which clients send requests for the controller. Every broker forwards them (KIP-590). Kafka
     * picks one at random; this broker is the better choice, because the client is known to reach it.
     */
    public int controllerId() {
        if (isOnline(image.nodeId())) {
            return image.nodeId();
        }
        List<ListedBroker> online = brokers(false);
        return online.isEmpty() ? NO_CONTROLLER : online.get(0).node().id();
    }

    /** Returns the id of the leader, or {@link PartitionImage#NO_LEADER} if there is none or it lacks the listener. */
    public int leaderOf(PartitionImage partition) {
        return brokers.containsKey(partition.leader()) ? partition.leader() : PartitionImage.NO_LEADER;
    }

    /** Returns the replicas that are not {@link #online}, or that have stepped aside and are not in sync. */
    public List<Integer> offline(PartitionImage partition) {
        List<Integer> offline = select(partition.replicas(), false);
        for (Integer aside : partition.asideReplicas()) {
            if (isOnline(aside) && !partition.isr().contains(aside)) {
                offline.add(aside);
            }
        }
        return offline;
    }

    /** Returns the replicas whose brokers are registered, not fenced, and have the listener. */
    public List<Integer> online(List<Integer> replicas) {
        return select(replicas, true);
    }

    private List<Integer> select(List<Integer> replicas, boolean isOnline) {
        List<Integer> selected = new ArrayList<>();
        for (int replica : replicas) {
            if (isOnline(replica) == isOnline) {
                selected.add(replica);
            }
        }
        return selected;
    }

    private boolean isOnline(int id) {
        ListedBroker broker = brokers.get(id);
        return broker != null && !broker.isFenced();
    }
}
