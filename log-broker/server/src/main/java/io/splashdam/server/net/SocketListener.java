package io.splashdam.server.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.broker.supervision.Supervised;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections on one address and runs their event loops. Uses epoll where it is available, and NIO elsewhere.
 *
 * <p>{@link #start}, {@link #close} and {@link #abort} are called by the owner. Everything else runs on the event
 * loops.
 */
// Futures are ignored, because Netty reports failures to the pipeline.
@SuppressWarnings("FutureReturnValueIgnored")
public final class SocketListener implements Supervised, AutoCloseable {
    private static final long SECOND_MS = 1_000;

    private final ListenerSettings settings;
    private final SharedLimits limits;
    private final FrameHandler handler;
    private final @Nullable PendingLogins logins;
    private final RepeatLog log = RepeatLog.of("io.splashdam.server.net");
    private final DescriptorReserve reserve = DescriptorReserve.ofProcess();
    private final EventLoops loops;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final ChannelGroup channels;
    private final AtomicInteger accepted = new AtomicInteger();
    private final LongAdder refused = new LongAdder();
    private final long tickMs;

    /**
     * Number of sweeps so far. Connections measure idle time with it, without reading a clock. Written by the first
     * event loop.
     */
    private volatile long tick;

    private volatile boolean isClosing;
    private final Channel acceptor;

    private SocketListener(
            InetSocketAddress at,
            ListenerSettings settings,
            SharedLimits limits,
            FrameHandler handler,
            boolean hasEpoll)
            throws IOException {
        this.settings = settings;
        this.limits = limits;
        this.handler = handler;
        this.logins = handler instanceof SecuredHandler secured ? new PendingLogins(secured.loginLimits()) : null;
        this.tickMs = Math.max(10, Math.min(SECOND_MS, Math.min(settings.idleMs(), settings.receiveTimeoutMs()) / 4));
        this.loops = new EventLoops("splashdam-net", settings.networkThreads(), hasEpoll, Trait.NOT_NEEDED_TO_FOLLOW);
        this.channels = new DefaultChannelGroup(loops.next());
        try {
            this.acceptor = bind(at, hasEpoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
        } catch (IOException | RuntimeException failed) {
            loops.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            throw failed;
        }
        var sweeping = loops.next().scheduleAtFixedRate(this::sweep, tickMs, tickMs, TimeUnit.MILLISECONDS);
        acceptor.closeFuture().addListener(closed -> sweeping.cancel(false));
    }

    /** Initializes the native transport and the buffer pool, which the first listener does otherwise. */
    @SuppressWarnings("CheckReturnValue")
    public static void preload() {
        Epoll.isAvailable();
        Buffers.pool().directBuffer().release();
    }

    /**
     * Binds the address and starts to accept connections.
     *
     * @param host the host name or address to bind; empty for all addresses of this machine
     * @param port the port to bind; 0 for any free port
     * @param limits the limits that this listener shares with the other listeners of its broker
     * @throws IOException if the address cannot be bound, for example because it is in use; the message names the
     *     address
     */
    public static SocketListener start(
            String host, int port, ListenerSettings settings, SharedLimits limits, FrameHandler handler)
            throws IOException {
        return start(host, port, settings, limits, handler, Epoll.isAvailable());
    }

    /** Starts a listener that does not share its limits. */
    static SocketListener start(
            String host, int port, ListenerSettings settings, FrameHandler handler, boolean hasEpoll)
            throws IOException {
        return start(host, port, settings, new SharedLimits(settings), handler, hasEpoll);
    }

    private static SocketListener start(
            String host,
            int port,
            ListenerSettings settings,
            SharedLimits limits,
            FrameHandler handler,
            boolean hasEpoll)
            throws IOException {
        InetSocketAddress at = host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        if (at.isUnresolved()) {
            throw new IOException("cannot listen on " + host + ":" + port
                    + ": the host name is not known; correct it, or use an IP address");
        }
        return new SocketListener(at, settings, limits, handler, hasEpoll);
    }

    /** Returns the address that this listener is bound to, with the actual port. */
    public InetSocketAddress address() {
        return (InetSocketAddress) acceptor.localAddress();
    }

    @Override
    public List<Progress> threads() {
        return loops.threads();
    }

    /** Returns the number of open connections. */
    public int connectionCount() {
        return accepted.get();
    }

    /**
     * Returns how many connections were closed immediately after they were accepted, because a limit was reached.
     * Counted since the start.
     */
    public long refusedCount() {
        return refused.sum();
    }

    /**
     * Returns the bytes of all requests in flight. Includes those of other listeners that share the limit {@code
     * queued.max.request.bytes}.
     */
    public long heldBytes() {
        return limits.heldBytes();
    }

    /**
     * Stops accepting and reading, waits at most {@code drainTimeoutMs} for the outstanding responses, then closes all
     * connections.
     */
    @Override
    public void close() {
        isClosing = true;
        acceptor.close().awaitUninterruptibly();
        for (Connection connection : connections) {
            connection.execute(connection::drain);
        }
        channels.newCloseFuture().awaitUninterruptibly(settings.drainTimeoutMs());
        end();
    }

    /** Stops accepting and closes all connections at once. Outstanding responses are dropped. */
    public void abort() {
        isClosing = true;
        acceptor.close().awaitUninterruptibly();
        end();
    }

    private void end() {
        channels.close().awaitUninterruptibly();
        loops.shutdownGracefully(0, SECOND_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }

    private Channel bind(InetSocketAddress at, Class<? extends ServerChannel> channels) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops)
                .channel(channels)
                .option(ChannelOption.SO_BACKLOG, settings.sockets().backlog())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, Buffers.pool())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                });
        ListenerSettings.Sockets sockets = settings.sockets();
        if (sockets.sendBufferBytes() != ListenerSettings.Sockets.OS_DEFAULT) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, sockets.sendBufferBytes());
        }
        if (sockets.receiveBufferBytes() != ListenerSettings.Sockets.OS_DEFAULT) {
            // Set on the listening socket, because TCP negotiates the window scale before accept() returns.
            bootstrap.option(ChannelOption.SO_RCVBUF, sockets.receiveBufferBytes());
        }
        ChannelFuture bound = bootstrap.bind(at).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + at.getHostString() + ":" + at.getPort() + ": "
                            + bound.cause().getMessage()
                            + "; choose another address or port, or stop the program that uses it",
                    bound.cause());
        }
        bound.channel().pipeline().addLast(new AcceptFailures(log));
        return bound.channel();
    }

    private void accept(Channel channel) {
        InetAddress from = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        accepted.incrementAndGet();
        String refusal = limits.accepted(from, ((InetSocketAddress) channel.localAddress()).getPort());
        channel.closeFuture().addListener(closed -> {
            accepted.decrementAndGet();
            limits.closed(from);
        });
        if (isClosing) {
            channel.close();
            return;
        }
        if (refusal != null) {
            log.warn("closing connection " + channel.remoteAddress() + ": " + refusal);
            refused.increment();
            channel.close();
            return;
        }
        if (reserve.isReachedBy(channel)) {
            log.warn("closing connection " + channel.remoteAddress()
                    + ": the process has hardly any file descriptors left; raise ulimit -n, or lower max.connections");
            refused.increment();
            channel.close();
            return;
        }
        channels.add(channel);
        Connection connection = new Connection(channel, this);
        boolean hasTls =
                handler instanceof SecuredHandler secured && TlsTransport.install(channel, connection, secured);
        connection.prepareTransport(hasTls);
        channel.pipeline().addLast(new ConnectionHandler(this, connection));
    }

    // Only one event loop sweeps.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void sweep() {
        tick++;
        long now = tick;
        for (Connection connection : connections) {
            if (connection.needsSweep(now, tickMs)) {
                connection.execute(() -> connection.sweep(now, tickMs));
            }
        }
    }

    // ---- Called by connections

    boolean isClosing() {
        return isClosing;
    }

    void opened(Connection connection) {
        connections.add(connection);
        if (logins != null) {
            connection.beginLogin(logins);
        } else {
            connection.loggedIn(Connection.ANONYMOUS);
        }
        handler.onOpen(connection);
        if (isClosing) {
            connection.drain();
        }
    }

    void closed(Connection connection) {
        if (connections.remove(connection)) {
            handler.onClose(connection);
        }
    }

    ListenerSettings settings() {
        return settings;
    }

    FrameHandler handler() {
        return handler;
    }

    SharedLimits limits() {
        return limits;
    }

    RepeatLog log() {
        return log;
    }

    long tick() {
        return tick;
    }
}
