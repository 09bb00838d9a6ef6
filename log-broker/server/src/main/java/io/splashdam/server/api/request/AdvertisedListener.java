package io.splashdam.server.api.request;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.server.wire.NodeEndpoint;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Provides the addresses that the clients of one listener receive. Thread-safe.
 *
 * @param name the name of the listener, such as PLAINTEXT
 * @param advertised returns this broker's node with the address that the listener advertises
 * @param controlPlane the connection to the controllers of the cluster; null on a single node
 */
public record AdvertisedListener(
        String name,
        Supplier<Node> advertised,
        Supplier<ClusterImage> images,
        @Nullable ControlPlane controlPlane) {

    /** Returns this broker's node. */
    public Node node() {
        return advertised.get();
    }

    /** Returns the view of the current image. */
    public ListenerView view() {
        return new ListenerView(images.get(), name, node());
    }

    /** Returns the address of a leader for the clients of this listener (KIP-951), or null if it has none. */
    public @Nullable NodeEndpoint endpointOf(int brokerId) {
        BrokerImage broker = images.get().broker(brokerId);
        Node address = controlPlane == null
                ? advertised.get()
                : broker == null ? null : broker.listeners().get(name);
        return address == null
                ? null
                : new NodeEndpoint(brokerId, address.host(), address.port(), broker == null ? null : broker.rack());
    }

    /** Returns whether other brokers connect to this listener. */
    public boolean isInterBroker() {
        return controlPlane != null && controlPlane.interBrokerListener().equals(name);
    }
}
