package io.splashdam.server.net;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the limits that all listeners of a broker share: the number of connections ({@code max.connections}), the
 * number of connections from one address ({@code max.connections.per.ip}), and the memory for requests in flight
 * ({@code queued.max.request.bytes}). Thread-safe.
 */
public final class SharedLimits {
    private final FrameBudget budget;
    private final AtomicInteger accepted = new AtomicInteger();
    private final ConcurrentMap<InetAddress, Integer> acceptedByIp = new ConcurrentHashMap<>();
    private volatile int maxConnections;
    private volatile int maxConnectionsPerIp;
    private volatile Map<InetAddress, Integer> overrides = Map.of();
    private volatile RateLimit rate = (from, port) -> null;

    /** Limits the rate of new connections. Called by all event loops. */
    public interface RateLimit {
        /** Returns the reason why a new connection to a local port must be closed, or null. */
        @Nullable
        String admit(InetAddress from, int port);
    }

    /** Creates the limits from the settings of a broker's first listener. */
    public SharedLimits(ListenerSettings settings) {
        this.maxConnections = settings.maxConnections();
        this.maxConnectionsPerIp = settings.maxConnectionsPerIp();
        this.budget = new FrameBudget(settings.maxHeldBytes());
    }

    /**
     * Changes the limits on the number of connections. Open connections are not closed.
     *
     * @param atOneTime the new value of {@code max.connections}
     * @param perIp the new value of {@code max.connections.per.ip}
     */
    public void limitConnections(int atOneTime, int perIp) {
        maxConnections = atOneTime;
        maxConnectionsPerIp = perIp;
    }

    /** Sets {@code max.connections.per.ip.overrides}. Open connections are not closed. */
    public void overridePerIp(Map<InetAddress, Integer> limits) {
        overrides = limits;
    }

    /** Sets the limit on the rate of new connections. */
    public void limitRate(RateLimit limit) {
        rate = limit;
    }

    /** Returns the number of open connections of all listeners. */
    public int connectionCount() {
        return accepted.get();
    }

    /** Returns the current value of {@code max.connections}. */
    public int maxConnections() {
        return maxConnections;
    }

    /** Returns the bytes of all requests in flight, of all connections. */
    public long heldBytes() {
        return budget.heldBytes();
    }

    /**
     * Counts an accepted connection, until {@link #closed} is called for it. Returns the reason why it must be closed,
     * or null if it is within the limits.
     */
    @Nullable
    String accepted(InetAddress from, int port) {
        int count = accepted.incrementAndGet();
        int countFromThere = acceptedByIp.merge(from, 1, Integer::sum);
        if (count > maxConnections) {
            return maxConnections + " connections are open already (max.connections)";
        }
        int maxFromThere = overrides.getOrDefault(from, maxConnectionsPerIp);
        return countFromThere > maxFromThere
                ? maxFromThere + " connections from this address are open already (max.connections.per.ip)"
                : rate.admit(from, port);
    }

    void closed(InetAddress from) {
        accepted.decrementAndGet();
        acceptedByIp.computeIfPresent(from, (ip, open) -> open == 1 ? null : open - 1);
    }

    FrameBudget budget() {
        return budget;
    }
}
