package io.splashdam.server.net;

import io.splashdam.broker.limit.Share;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the limits that all listeners of a broker share: the number of connections ({@code max.connections}), the
 * number of connections from one address ({@code max.connections.per.ip}), and the memory for requests and responses in
 * flight. Each client has a {@link ClientShare} of them. Thread-safe.
 */
public final class SharedLimits {
    /** Decoded requests that wait, and by default unread responses too, get a fifth of the heap. */
    private static final long FIFTH_OF_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 5;

    /** A connection with TLS needs up to a quarter of this in the heap, and as much for its buffers. */
    private static final long HEAP_BYTES_PER_LOGIN = 64 << 10;

    private static final int MIN_CONNECTIONS_PER_USER = 32;

    private final MemoryBudget requests;
    private final MemoryBudget responses;
    private final MemoryBudget heap = new MemoryBudget(FIFTH_OF_HEAP_BYTES);

    /** The clients by name. Guarded by this object, like {@link #loginCount}. */
    private final Map<String, Client> clients = new HashMap<>();

    private int loginCount;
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

    private static final class Client {
        final ClientShare share;
        final boolean isUser;
        int connectionCount;

        Client(ClientShare share, boolean isUser) {
            this.share = share;
            this.isUser = isUser;
        }
    }

    /** Creates the limits from the settings of a broker's first listener, with the default limit for responses. */
    public SharedLimits(ListenerSettings settings) {
        this(settings, FIFTH_OF_HEAP_BYTES);
    }

    /**
     * Creates the limits.
     *
     * @param maxResponseBytes {@code queued.max.response.bytes}
     */
    public SharedLimits(ListenerSettings settings, long maxResponseBytes) {
        this.maxConnections = settings.maxConnections();
        this.maxConnectionsPerIp = settings.maxConnectionsPerIp();
        this.requests = new MemoryBudget(settings.maxHeldBytes());
        this.responses = new MemoryBudget(maxResponseBytes);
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
        return requests.heldBytes();
    }

    /** Reports the use and the limit of each kind of memory, and of the connections of users. */
    public synchronized void report(Usage usage) {
        usage.of("queued.max.request.bytes", requests.heldBytes(), requests.limitBytes());
        usage.of("queued.max.response.bytes", responses.heldBytes(), responses.limitBytes());
        usage.of("decoded requests", heap.heldBytes(), heap.limitBytes());
        usage.of("logged-in connections", loginCount, maxLogins());
    }

    /** Receives the use of a limited resource. */
    public interface Usage {
        /** Called once for each limit. */
        void of(String name, long used, long limit);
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

    /** Returns a share for a connection that has not logged in yet. */
    ClientShare newShare(String name) {
        return new ClientShare(name, requests, responses, heap);
    }

    /** Adds a connection to the client of an address, until {@link #leave} is called. */
    synchronized ClientShare join(InetAddress address) {
        return join(address.getHostAddress(), false);
    }

    /** Adds a connection to the client of a user. Returns null if the user has seven eighths of what the others leave. */
    synchronized @Nullable ClientShare join(String user) {
        Client known = clients.get(user);
        int own = known == null ? 0 : known.connectionCount;
        long room = Share.SEVEN_EIGHTHS.room(maxLogins(), loginCount, own, MIN_CONNECTIONS_PER_USER);
        return room > 0 ? join(user, true) : null;
    }

    private ClientShare join(String name, boolean isUser) {
        Client client = clients.computeIfAbsent(name, absent -> new Client(newShare(name), isUser));
        client.connectionCount++;
        loginCount += isUser ? 1 : 0;
        return client.share;
    }

    private long maxLogins() {
        return Math.min(maxConnections, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LOGIN);
    }

    synchronized void leave(ClientShare share) {
        Client client = clients.get(share.name());
        if (client != null) {
            loginCount -= client.isUser ? 1 : 0;
            if (--client.connectionCount == 0) {
                clients.remove(share.name());
            }
        }
    }
}
