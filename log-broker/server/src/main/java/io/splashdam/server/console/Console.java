package io.splashdam.server.console;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.splashdam.broker.BrokerStatus;
import io.splashdam.broker.ConsoleFactory;
import io.splashdam.broker.ListenerFactory.Listener;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.config.Endpoint;
import io.splashdam.broker.observe.Metrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Opens the HTTP console of a broker. */
public final class Console implements ConsoleFactory {
    static final int MAX_LINE_BYTES = 4096;
    static final int MAX_HEADER_BYTES = 8192;

    private static final int WORKERS = 2;

    @Override
    public Listener open(ConsoleConfig config, HttpUsers users, BrokerStatus status, Metrics metrics)
            throws IOException {
        Endpoint at = config.listen();
        if (at == null) {
            throw new IllegalArgumentException("Expected an address for the console, but there is none");
        }
        InetAddress address = at.host().isEmpty() ? null : new InetSocketAddress(at.host(), 0).getAddress();
        boolean isLoopback = address != null && address.isLoopbackAddress();
        var guard = new HttpGuard(users, "DESCRIBE on the cluster", isLoopback ? at.host() : null);
        return new RunningConsole(at, config, new Pages(status, metrics, guard));
    }

    /** A running console. Started and closed by its owner. */
    private static final class RunningConsole implements Listener {
        private final String host;
        private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("splashdam-console", true), NioIoHandler.newFactory());
        private final ChannelGroup connections = new DefaultChannelGroup(loop.next());
        private final ThreadPoolExecutor workers;
        private final ConsoleConfig config;
        private final Channel acceptor;

        RunningConsole(Endpoint at, ConsoleConfig config, Pages pages) throws IOException {
            this.host = at.host().isEmpty() ? "0.0.0.0" : at.host();
            this.config = config;
            this.workers = new ThreadPoolExecutor(
                    WORKERS,
                    WORKERS,
                    10,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(config.maxConnections()),
                    new DefaultThreadFactory("splashdam-console-pages", true));
            workers.allowCoreThreadTimeOut(true);
            try {
                this.acceptor = bind(at.port(), pages);
            } catch (IOException | RuntimeException failed) {
                end();
                throw failed;
            }
        }

        private Channel bind(int port, Pages pages) throws IOException {
            InetSocketAddress address = new InetSocketAddress(host, port);
            if (address.isUnresolved()) {
                throw new IOException("cannot listen on " + host + ":" + port + ": the host name is not known");
            }
            ChannelFuture bound = new ServerBootstrap()
                    .group(loop)
                    .channel(NioServerSocketChannel.class)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            accept(channel, pages);
                        }
                    })
                    .bind(address)
                    .awaitUninterruptibly();
            if (!bound.isSuccess()) {
                throw new IOException(
                        "cannot listen on " + host + ":" + port + ": "
                                + bound.cause().getMessage()
                                + "; choose another address or port, or stop the program that uses it",
                        bound.cause());
            }
            return bound.channel();
        }

        private void accept(Channel channel, Pages pages) {
            if (connections.size() >= config.maxConnections()) {
                channel.close();
                return;
            }
            connections.add(channel);
            HttpDecoderConfig limits = new HttpDecoderConfig()
                    .setMaxInitialLineLength(MAX_LINE_BYTES)
                    .setMaxHeaderSize(MAX_HEADER_BYTES);
            channel.pipeline()
                    .addLast(new OptionalTls(pages.users()))
                    .addLast(new HttpServerCodec(limits))
                    .addLast(new HttpRequestHandler(pages, workers, config.requestTimeoutMs()));
        }

        @Override
        public String host() {
            return host;
        }

        @Override
        public int port() {
            return ((InetSocketAddress) acceptor.localAddress()).getPort();
        }

        @Override
        public void close() {
            acceptor.close().awaitUninterruptibly();
            end();
        }

        @Override
        public void abort() {
            close();
        }

        private void end() {
            workers.shutdown();
            connections.close().awaitUninterruptibly();
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }
}
