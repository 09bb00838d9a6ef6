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
import io.splashdam.broker.access.HttpClients;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.HttpHandler;
import io.splashdam.broker.console.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Opens the HTTP server of a broker, of its schema registry or of applications. */
public final class Console implements ConsoleFactory {
    static final int MAX_LINE_BYTES = 4096;
    static final int MAX_HEADER_BYTES = 8192;

    private static final int PROBE_THREADS = 4;
    private static final int PAGE_THREADS = 4;
    private static final int API_THREADS = 8;
    private static final int SOURCE_THREADS = 4;

    /** Limits the bodies that are being received or processed, and the responses that have not been read. */
    private static final long MAX_HELD_BYTES =
            Math.max(8 << 20, Runtime.getRuntime().maxMemory() / 16);

    @Override
    public Server open(InetSocketAddress address, ConsoleConfig config, HttpHandler handler) throws IOException {
        return new RunningConsole(address, config, handler);
    }

    /** A running console. Started and closed by its owner. */
    private static final class RunningConsole implements Server {
        private final String host;
        private final int port;
        private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("splashdam-console", true), NioIoHandler.newFactory());
        private final ChannelGroup connections = new DefaultChannelGroup(loop.next());
        private final Workers probeThreads = new Workers("probes", PROBE_THREADS, loop.next());
        private final Workers pageThreads = new Workers("pages", PAGE_THREADS, loop.next());
        private final Workers apiThreads = new Workers("api", API_THREADS, loop.next());
        private final Workers sourceThreads = new Workers("sources", SOURCE_THREADS, loop.next());
        private final HttpClients clients;
        private final ConsoleConfig config;
        private final HttpHandler handler;
        private final Channel acceptor;

        RunningConsole(InetSocketAddress address, ConsoleConfig config, HttpHandler handler) throws IOException {
            this.host = address.getHostString();
            this.config = config;
            this.handler = handler;
            this.clients = new HttpClients(config.maxConnections(), MAX_HELD_BYTES);
            try {
                this.acceptor = bind(address);
                this.port = ((InetSocketAddress) acceptor.localAddress()).getPort();
            } catch (IOException | RuntimeException failed) {
                end();
                throw failed;
            }
        }

        private Channel bind(InetSocketAddress address) throws IOException {
            ChannelFuture bound = new ServerBootstrap()
                    .group(loop)
                    .channel(NioServerSocketChannel.class)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            accept(channel);
                        }
                    })
                    .bind(address)
                    .awaitUninterruptibly();
            if (!bound.isSuccess()) {
                throw new IOException(
                        "cannot listen on " + host + ":" + address.getPort() + ": "
                                + bound.cause().getMessage()
                                + "; choose another address or port, or stop the program that uses it",
                        bound.cause());
            }
            return bound.channel();
        }

        /** Slow logins and queries must not delay the probes, and searches must not delay the metrics or the sources. */
        private Workers threadsFor(Request request) {
            if (request.isOfSource()) {
                return sourceThreads;
            }
            boolean isApi = !handler.methodsWithBody(request.uri().getRawPath()).isEmpty();
            return isApi ? apiThreads : request.isProbe() ? probeThreads : pageThreads;
        }

        private void accept(Channel channel) {
            connections.add(channel);
            HttpClients.Connection client =
                    clients.open(((InetSocketAddress) channel.remoteAddress()).getAddress(), channel::close);
            var _ = channel.closeFuture().addListener(closed -> client.onClosed());
            HttpDecoderConfig limits = new HttpDecoderConfig()
                    .setMaxInitialLineLength(MAX_LINE_BYTES)
                    .setMaxHeaderSize(MAX_HEADER_BYTES);
            channel.pipeline()
                    .addLast(new OptionalTls(handler))
                    .addLast(new HttpServerCodec(limits))
                    .addLast(new HttpRequestHandler(handler, this::threadsFor, client, config.requestTimeoutMs()));
        }

        @Override
        public String host() {
            return host;
        }

        @Override
        public int port() {
            return port;
        }

        @Override
        public void close() {
            if (!loop.isShuttingDown()) {
                acceptor.close().awaitUninterruptibly();
                end();
            }
        }

        private void end() {

            connections.close().awaitUninterruptibly();
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
            List.of(probeThreads, pageThreads, apiThreads, sourceThreads).forEach(Workers::shutdown);
        }
    }
}
