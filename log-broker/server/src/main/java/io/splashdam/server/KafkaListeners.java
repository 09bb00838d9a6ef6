package io.splashdam.server;

import io.splashdam.broker.Broker;
import io.splashdam.broker.ListenerFactory;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.NetworkConfig;
import io.splashdam.broker.config.NetworkConfig.Limits;
import io.splashdam.broker.config.security.SecurityProtocol;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.quota.ConnectionRates;
import io.splashdam.server.api.ApiRouter;
import io.splashdam.server.api.RequestMetrics;
import io.splashdam.server.api.SlowRequestLog;
import io.splashdam.server.api.record.FetchSessions;
import io.splashdam.server.api.request.RequestTimer;
import io.splashdam.server.login.NodeAuthentication;
import io.splashdam.server.net.FrameHandler;
import io.splashdam.server.net.ListenerSettings;
import io.splashdam.server.net.SharedLimits;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a broker's listeners for Kafka clients. Each listener returns its own advertised address in its metadata. */
public final class KafkaListeners implements ListenerFactory {
    private static final Logger log = LoggerFactory.getLogger(KafkaListeners.class);

    /** Created when the first listener opens. Guarded by this object. */
    private @Nullable SharedResources shared;

    /** The limits and fetch sessions that all listeners of a broker share. */
    private record SharedResources(SharedLimits limits, FetchSessions fetchSessions) {}

    @Override
    public Listener listen(Broker broker, ListenerConfig listener) throws IOException {
        SharedResources common = shared(broker);
        String host = listener.bind().host();
        int port = listener.bind().port();
        // Set before the port is bound, because clients of a restarted broker connect immediately. With port 0 no
        // client knows the port yet.
        var node = new AtomicReference<>(node(broker, listener, port));
        ApiRouter router = new ApiRouter(
                broker, listener.name(), node::get, common.fetchSessions(), broker.quotas(), watch(broker));
        NetworkConfig network = broker.config().network();
        SecurityProtocol protocol = broker.config().authentication().protocol(listener.name());
        FrameHandler handler = protocol == SecurityProtocol.PLAINTEXT
                ? router
                : ((NodeAuthentication) broker.authentication()).protect(listener.bind(), router);
        var opened =
                io.splashdam.server.net.SocketListener.start(host, port, settings(network), common.limits(), handler);
        broker.supervisor().add(opened);
        int boundPort = opened.address().getPort();
        Node advertised = node(broker, listener, boundPort);
        node.set(advertised);

        String shownHost = host.isEmpty() ? "0.0.0.0" : host;
        NetMetrics metrics = new NetMetrics(
                shownHost + ":" + boundPort,
                opened,
                common.limits(),
                router,
                broker.config().fetch().sessionCacheSlots());
        broker.metrics().add(metrics);
        log.info(EventLine.of("listening")
                .with("listener", listener.name())
                .with("kafka", shownHost + ":" + boundPort)
                .with("advertised", advertised.host() + ":" + advertised.port())
                .with("protocol", protocol)
                .toString());
        return new Listening(opened, router, () -> broker.metrics().remove(metrics), shownHost, boundPort);
    }

    private synchronized SharedResources shared(Broker broker) {
        SharedResources common = shared;
        if (common == null) {
            NetworkConfig network = broker.config().network();
            var limits = new SharedLimits(settings(network), network.limits().queuedMaxResponseBytes());
            var sessions = new FetchSessions(
                    broker.config().fetch().sessionCacheSlots(),
                    new SecureRandom(),
                    broker.budgets().fetchSessions());
            broker.dynamicConfig()
                    .addListener(changed -> limits.limitConnections(
                            changed.network().limits().maxConnections(),
                            changed.network().limits().maxConnectionsPerIp()));
            limitNewConnections(broker, limits);
            broker.metrics().add(broker.quotas()::writeTo);
            common = new SharedResources(limits, sessions);
            shared = common;
        }
        return common;
    }

    private static void limitNewConnections(Broker broker, SharedLimits limits) {
        broker.dynamicConfig()
                .addListener(changed -> limits.overridePerIp(changed.quota().connectionsByIp()));
        limits.overridePerIp(broker.config().quota().connectionsByIp());
        var rates = new ConnectionRates(
                () -> broker.config().quota(), () -> broker.image().security());
        int reservedPort = portReservedForBrokers(broker.config());
        limits.limitRate((from, port) -> rates.admit(from, port == reservedPort, nowMs()));
    }

    /** Returns the port of the listener for brokers if clients have another one, and otherwise -1. */
    private static int portReservedForBrokers(BrokerConfig config) {
        var cluster = config.cluster();
        List<ListenerConfig> listeners = config.network().listeners();
        for (ListenerConfig each : listeners) {
            if (cluster != null && listeners.size() > 1 && each.name().equals(cluster.interBrokerListener())) {
                return each.bind().port();
            }
        }
        return -1;
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Returns this broker's node as it is advertised to clients. */
    private static Node node(Broker broker, ListenerConfig listener, int boundPort) throws IOException {
        Endpoint advertised = listener.advertised();
        int id = broker.image().nodeId();
        int port = advertised.port() == 0 ? boundPort : advertised.port();
        return port == 0 ? Node.unreachable(id) : new Node(id, listener.advertisedHost(), port);
    }

    private static RequestTimer watch(Broker broker) {
        return new RequestTimer(
                System::nanoTime,
                broker.metrics()
                        .shared(
                                RequestMetrics.class,
                                () -> new RequestMetrics(
                                        broker.producerTraffic().latency())),
                new SlowRequestLog(broker.config().slowRequestMs()));
    }

    private static ListenerSettings settings(NetworkConfig network) {
        Limits limits = network.limits();
        return new ListenerSettings(
                limits.threads(),
                limits.requestMaxBytes(),
                limits.maxConnections(),
                limits.maxConnectionsPerIp(),
                limits.idleMs(),
                limits.receiveTimeoutMs(),
                limits.queuedMaxBytes(),
                limits.connectionQueuedMaxBytes(),
                limits.connectionQueuedMaxRequests(),
                limits.connectionQueuedMaxResponseBytes(),
                limits.drainTimeoutMs(),
                new ListenerSettings.Sockets(
                        network.sockets().backlog(),
                        network.sockets().sendBufferBytes(),
                        network.sockets().receiveBufferBytes()));
    }

    /**
     * An open listener.
     *
     * @param forget removes the listener's metrics
     * @param host the address it is bound to, for display
     */
    record Listening(
            io.splashdam.server.net.SocketListener listener, ApiRouter router, Runnable forget, String host, int port)
            implements Listener {
        @Override
        public void close() {
            forget.run();
            router.completeWaitingFetches();
            listener.close();
        }

        @Override
        public void abort() {
            listener.abort();
            forget.run();
            router.completeWaitingFetches();
        }
    }
}
