package io.splashdam.broker.access;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Divides the connections of an HTTP port, and the memory for their bodies and responses, among its clients
 * (docs/internals/design/security.md). At a limit, the client with the most loses its oldest connection. Addresses are
 * compared first, and then the logins of an address. Logins need no verification for this, because only a user knows
 * its password.
 *
 * <p>Synchronized, because the threads of a server share it.
 */
public final class HttpClients {
    /** A connection always gets this much, so that large requests and responses cannot block ordinary ones. */
    private static final int SMALL_BYTES = 64 << 10;

    private final int maxConnections;
    private final long maxBytes;

    /** The oldest first. A closed connection stays while its request is running. */
    private final Set<Connection> connections = new LinkedHashSet<>();

    /** Creates the limits of a port. */
    public HttpClients(int maxConnections, long maxBytes) {
        this.maxConnections = maxConnections;
        this.maxBytes = maxBytes;
    }

    /**
     * Adds a connection. If there are too many, it closes one, which may be the new one.
     *
     * @param close closes the socket without blocking
     */
    public Connection open(InetAddress address, Runnable close) {
        var opened = new Connection(address, close);
        Connection evicted = add(opened);
        if (evicted != null) {
            evicted.close.run();
        }
        return opened;
    }

    private synchronized @Nullable Connection add(Connection opened) {
        connections.add(opened);
        List<Connection> open = connections.stream().filter(each -> each.isOpen).toList();
        if (open.size() <= maxConnections) {
            return null;
        }
        List<Connection> own = ofLargestClient(open, each -> 1);
        Connection evicted =
                own.stream().filter(each -> !each.isRunning).findFirst().orElse(own.get(0));
        evicted.onClosed();
        return evicted;
    }

    private static List<Connection> ofLargestClient(List<Connection> all, ToLongFunction<Connection> size) {
        return largest(largest(all, each -> each.address, size), each -> Optional.ofNullable(each.login), size);
    }

    private static List<Connection> largest(
            List<Connection> all, Function<Connection, Object> key, ToLongFunction<Connection> size) {
        return all.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingLong(
                        group -> group.stream().mapToLong(size).sum()))
                .orElse(List.of());
    }

    /** Represents the place of a connection in the limits. */
    public final class Connection {
        private final InetAddress address;
        private final Runnable close;
        private volatile HttpUsers.@Nullable Login login;
        private long bytes;
        private boolean isOpen = true;
        private boolean isRunning;

        private Connection(InetAddress address, Runnable close) {
            this.address = address;
            this.close = close;
        }

        /** Notes the header {@code Authorization} of a request, which is null if there is none. */
        public void identify(@Nullable String authorization) {
            login = HttpGuard.login(authorization);
        }

        public boolean hasSameAddress(Connection other) {
            return address.equals(other.address);
        }

        public boolean hasSameClient(Connection other) {
            return hasSameAddress(other) && Objects.equals(login, other.login);
        }

        /**
         * Sets the memory that this connection holds, and closes others to make room. Returns false, and holds nothing, if
         * that is not possible. A connection counts as half of the limit at most, so that a response of any size can be sent.
         */
        public boolean hold(long totalBytes) {
            List<Connection> evicted = new ArrayList<>();
            boolean fits = makeRoom(totalBytes <= SMALL_BYTES ? 0 : Math.min(totalBytes, maxBytes / 2), evicted);
            evicted.forEach(each -> each.close.run());
            return fits;
        }

        private boolean makeRoom(long wanted, List<Connection> evicted) {
            synchronized (HttpClients.this) {
                bytes = 0;
                while (wanted > 0
                        && wanted
                                        + connections.stream()
                                                .mapToLong(each -> each.bytes)
                                                .sum()
                                > maxBytes) {
                    // Closing the connection of a running request frees nothing.
                    Optional<Connection> oldest = ofLargestClient(List.copyOf(connections), each -> each.bytes).stream()
                            .filter(each -> each.bytes > 0 && !each.isRunning)
                            .findFirst();
                    if (!isOpen || oldest.isEmpty()) {
                        return false;
                    }
                    oldest.get().onClosed();
                    evicted.add(oldest.get());
                }
                bytes = wanted;
                return isOpen || wanted == 0;
            }
        }

        /** Notes that a thread begins to work on the request, whose body then counts until {@link #onFinished}. */
        public void onStarted() {
            synchronized (HttpClients.this) {
                isRunning = true;
                connections.add(this);
            }
        }

        /** Notes that the response has been created, and releases the memory. */
        public void onFinished() {
            synchronized (HttpClients.this) {
                isRunning = false;
                bytes = 0;
                removeIfUnused();
            }
        }

        /** Notes that the socket is closed. Further calls have no effect. */
        public void onClosed() {
            synchronized (HttpClients.this) {
                isOpen = false;
                removeIfUnused();
            }
        }

        private void removeIfUnused() {
            if (!isOpen && !isRunning) {
                connections.remove(this);
            }
        }
    }
}
