package io.splashdam.server.net;

import java.net.InetAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Limits the time and the memory of a listener's connections that have not logged in. If there are too many, the address
 * with the most loses its oldest, so that one machine cannot lock out the others. Thread-safe: all event loops share it.
 */
final class PendingLogins {
    /** Large enough for all passwords and for usual tokens. */
    private static final int SMALL_FRAME_BYTES = 16 << 10;

    private static final int MAX_LARGE_SENDERS = 8;

    private final SecuredHandler.LoginLimits limits;
    private final Map<Connection, Future<?>> timeouts = new HashMap<>();
    private final Map<InetAddress, Set<Connection>> byAddress = new LinkedHashMap<>();
    private final Set<Connection> largeSenders = new LinkedHashSet<>();

    PendingLogins(SecuredHandler.LoginLimits limits) {
        this.limits = limits;
    }

    /** Adds a new connection. Called on its event loop. */
    void add(Connection connection) {
        Connection evicted = addAndEvict(
                connection,
                connection.schedule(
                        () -> connection.close("it has not logged in within " + limits.timeoutMs()
                                + " ms (connection.login.timeout.ms)"),
                        limits.timeoutMs()));
        if (evicted != null) {
            evicted.close("more than " + limits.maxConnections()
                    + " connections have not logged in yet (max.pending.logins)");
        }
    }

    private synchronized @Nullable Connection addAndEvict(Connection connection, Future<?> timeout) {
        timeouts.put(connection, timeout);
        byAddress
                .computeIfAbsent(connection.address(), address -> new LinkedHashSet<>())
                .add(connection);
        if (timeouts.size() <= limits.maxConnections()) {
            return null;
        }
        Connection oldest = Collections.max(byAddress.values(), Comparator.comparingInt(Set::size))
                .iterator()
                .next();
        remove(oldest);
        return oldest;
    }

    /** Returns why a connection may not send a frame of this size, or null if it may. */
    synchronized @Nullable String refusal(Connection connection, int frameBytes) {
        if (frameBytes > limits.maxFrameBytes()) {
            return "a request before the login has " + frameBytes + " bytes, but may have at most "
                    + limits.maxFrameBytes() + " (sasl.server.max.receive.size)";
        }
        if (frameBytes > SMALL_FRAME_BYTES && !largeSenders.contains(connection)) {
            largeSenders.add(connection);
            if (largeSenders.size() > MAX_LARGE_SENDERS) {
                Connection oldest = Collections.max(largeSenders, Comparator.comparingLong(this::largeSendersBeside));
                largeSenders.remove(oldest);
                oldest.close(MAX_LARGE_SENDERS + " other connections are sending large requests before their login");
            }
        }
        return null;
    }

    private long largeSendersBeside(Connection connection) {
        return largeSenders.stream()
                .filter(other -> other.address().equals(connection.address()))
                .count();
    }

    /** Removes a connection that has logged in or was closed. Further calls have no effect. */
    synchronized void remove(Connection connection) {
        largeSenders.remove(connection);
        Future<?> timeout = timeouts.remove(connection);
        if (timeout != null) {
            timeout.cancel(false);
            byAddress.computeIfPresent(
                    connection.address(), (address, all) -> all.remove(connection) && all.isEmpty() ? null : all);
        }
    }
}
