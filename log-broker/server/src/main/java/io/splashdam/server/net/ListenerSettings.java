package io.splashdam.server.net;

/**
 * Holds the limits of a listener. Limits that concern all connections of a broker are shared by its listeners, see
 * {@link SharedLimits}.
 *
 * @param networkThreads number of event loops ({@code num.network.threads})
 * @param maxFrameBytes maximum size of a request; a connection that announces a larger one is closed ({@code
 *     socket.request.max.bytes})
 * @param maxConnections maximum number of connections; further ones are closed when they are accepted ({@code
 *     max.connections})
 * @param maxConnectionsPerIp maximum number of connections from one address; further ones are closed when they are
 *     accepted ({@code max.connections.per.ip})
 * @param idleMs a connection without traffic and without a request in flight is closed after this time ({@code
 *     connections.max.idle.ms})
 * @param receiveTimeoutMs a connection that stops in the middle of a request is closed after this time ({@code
 *     request.receive.timeout.ms})
 * @param maxHeldBytes maximum bytes of the requests in flight of all connections; sockets are not read while it is
 *     reached ({@code queued.max.request.bytes})
 * @param maxHeldBytesPerConnection the same limit for one connection ({@code connection.queued.max.request.bytes})
 * @param maxFramesPerConnection maximum number of requests in flight of one connection ({@code
 *     connection.queued.max.requests})
 * @param maxResponseBytesPerConnection maximum bytes of responses that a client has not read yet; its socket is not
 *     read while it is reached. Responses to requests in flight may exceed it ({@code
 *     connection.queued.max.response.bytes})
 * @param drainTimeoutMs how long {@link SocketListener#close} waits for outstanding responses ({@code
 *     listener.drain.timeout.ms})
 * @param sockets options of the sockets
 */
public record ListenerSettings(
        int networkThreads,
        int maxFrameBytes,
        int maxConnections,
        int maxConnectionsPerIp,
        long idleMs,
        long receiveTimeoutMs,
        long maxHeldBytes,
        int maxHeldBytesPerConnection,
        int maxFramesPerConnection,
        int maxResponseBytesPerConnection,
        long drainTimeoutMs,
        Sockets sockets) {

    private static final int MIB = 1 << 20;

    /** Validates the limits. */
    public ListenerSettings {
        atLeast(1, networkThreads, "num.network.threads");
        atLeast(64, maxFrameBytes, "socket.request.max.bytes");
        atLeast(1, maxConnections, "max.connections");
        atLeast(0, maxConnectionsPerIp, "max.connections.per.ip");
        atLeast(1, idleMs, "connections.max.idle.ms");
        atLeast(1, receiveTimeoutMs, "request.receive.timeout.ms");
        atLeast(maxFrameBytes, maxHeldBytes, "queued.max.request.bytes");
        atLeast(1, maxHeldBytesPerConnection, "connection.queued.max.request.bytes");
        atLeast(1, maxFramesPerConnection, "connection.queued.max.requests");
        atLeast(1, maxResponseBytesPerConnection, "connection.queued.max.response.bytes");
        atLeast(0, drainTimeoutMs, "listener.drain.timeout.ms");
    }

    /**
     * Returns the default settings for a machine. There is one event loop for two cores. A quarter of the direct memory
     * is available for requests in flight.
     *
     * @param cores number of processors
     * @param maxDirectBytes maximum size of the direct memory, which by default is the maximum size of the heap
     */
    public static ListenerSettings defaults(int cores, long maxDirectBytes) {
        long held = Math.max(16L * MIB, maxDirectBytes / 4);
        return new ListenerSettings(
                Math.max(1, Math.min(cores / 2, 8)),
                (int) Math.min(100L * MIB, held),
                10_000,
                Integer.MAX_VALUE,
                600_000,
                30_000,
                held,
                32 * MIB,
                128,
                8 * MIB,
                5_000,
                new Sockets(128, Sockets.OS_DEFAULT, Sockets.OS_DEFAULT));
    }

    private static void atLeast(long least, long value, String property) {
        if (value < least) {
            throw new IllegalArgumentException("Expected " + property + " of at least " + least + ", but got " + value);
        }
    }

    /**
     * Holds the options of the sockets.
     *
     * @param backlog maximum number of connections that wait to be accepted ({@code socket.listen.backlog.size})
     * @param sendBufferBytes {@code socket.send.buffer.bytes}, or {@link #OS_DEFAULT}
     * @param receiveBufferBytes {@code socket.receive.buffer.bytes}, or {@link #OS_DEFAULT}
     */
    public record Sockets(int backlog, int sendBufferBytes, int receiveBufferBytes) {
        /** Leaves a buffer's size to the operating system. */
        public static final int OS_DEFAULT = -1;

        /** Validates the options. */
        public Sockets {
            atLeast(1, backlog, "socket.listen.backlog.size");
            atLeast(OS_DEFAULT, sendBufferBytes, "socket.send.buffer.bytes");
            atLeast(OS_DEFAULT, receiveBufferBytes, "socket.receive.buffer.bytes");
        }
    }
}
