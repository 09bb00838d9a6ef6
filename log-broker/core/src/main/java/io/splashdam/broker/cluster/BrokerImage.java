package io.splashdam.broker.cluster;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the registration of a broker in a cluster (KIP-631).
 *
 * @param id the broker's {@code node.id}
 * @param epoch increases each time a new process registers with this id
 * @param listeners the advertised addresses, by the name of the listener
 * @param rack {@code broker.rack}, or null if it is not set
 * @param isFenced whether the controller considers the broker to be offline
 * @param isShuttingDown whether the broker is in controlled shutdown
 */
public record BrokerImage(
        int id,
        long epoch,
        Map<String, Node> listeners,
        @Nullable String rack,
        boolean isFenced,
        boolean isShuttingDown) {
    /** Returns whether the broker may become a leader or an in-sync replica (KIP-841). */
    public boolean isActive() {
        return !isFenced && !isShuttingDown;
    }
}
