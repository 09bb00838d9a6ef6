package io.splashdam.worker;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.rest.ConnectRestServer;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds to Connect's REST server the checks of {@link Guard}, and the lags of the sinks. */
final class GuardedServer extends ConnectRestServer {
    private static final Logger log = LoggerFactory.getLogger(GuardedServer.class);

    /** Logs a stack trace for each client that leaves before its response. Only this reference keeps its filter. */
    private static final java.util.logging.Logger responses =
            java.util.logging.Logger.getLogger(ServerRuntime.class.getName() + "$Responder");

    private final List<Object> additions = new ArrayList<>();
    private final List<Object> adminAdditions = new ArrayList<>();
    private final Function<Herder, Guard> guards;
    private final boolean isLocal;

    GuardedServer(DistributedConfig worker, HttpUsers administrators) {
        super(worker.rebalanceTimeout(), new RestClient(worker), worker.originals());
        List<String> exposed =
                listeners().filter(listener -> !isLoopback(listener)).toList();
        for (String listener : exposed) {
            String key = config.listeners().contains(listener) ? "listeners" : "admin.listeners";
            if ("false".equals(worker.originals().get(PluginWorker.LOGIN_REQUIRED))) {
                log.warn(
                        "Whoever reaches {} can run code in this process without a login; restrict access with a firewall",
                        listener);
            } else if (!administrators.requiresLogin()) {
                throw new ConfigException(
                        key,
                        listener,
                        "whoever reaches this port could run code without a login; listen on 127.0.0.1, or secure the cluster with `splashdam secure`");
            } else if (!isTls(listener)) {
                throw new ConfigException(
                        key,
                        listener,
                        "passwords would cross the network in plain text; listen on 127.0.0.1, or use https:// and set listeners.https.ssl.*");
            }
        }
        requireKeyStore();
        String protocol = worker.getString(DistributedConfig.CONNECT_PROTOCOL_CONFIG);
        if (administrators.isSecured() && !protocol.equalsIgnoreCase("sessioned")) {
            throw new ConfigException(
                    DistributedConfig.CONNECT_PROTOCOL_CONFIG,
                    protocol,
                    "everyone could send the requests of workers; remove the setting");
        }
        isLocal = exposed.isEmpty();
        responses.setFilter(line -> Stream.iterate(line.getThrown(), Objects::nonNull, Throwable::getCause)
                .noneMatch(cause -> cause instanceof EofException || cause instanceof ClosedChannelException));
        var limits = new RestLimits();
        // Kafka keeps its Jetty server private, but each connector knows it. This one is never opened.
        for (Connector port : createConnector("http://localhost:0").getServer().getConnectors()) {
            port.addBean(limits);
            SerialConnections.useIn((AbstractConnector) port);
        }
        HttpGuard sites = siteGuard(worker);
        List<String> origins = List.of(config.allowedOrigins().split(" *, *"));
        guards = herder -> new Guard(sites, administrators, origins, limits, herder);
    }

    private Stream<String> listeners() {
        return Stream.concat(
                config.listeners().stream(),
                Stream.ofNullable(config.adminListeners()).flatMap(List::stream));
    }

    /** Other workers forward requests to the advertised host. */
    private HttpGuard siteGuard(DistributedConfig worker) {
        Stream<String> listeners = listeners().map(listener -> listener.replaceFirst(".*://", ""));
        Stream<String> given = Stream.of(
                        config.advertisedHostName(), worker.originals().get(PluginWorker.HOST_NAMES))
                .filter(Objects::nonNull)
                .flatMap(names -> Stream.of(names.toString().strip().split(" *, *")));
        return new HttpGuard(PluginWorker.HOST_NAMES, List.of())
                .withHosts(Stream.concat(listeners, given).toList());
    }

    /** Jetty would start without a certificate, and fail each handshake. It cannot read the PEM files of a node. */
    private void requireKeyStore() {
        Map<String, Object> tls = config.valuesWithPrefixAllOrNothing("listeners.https.");
        boolean isUsable = tls.get("ssl.keystore.location") != null && !"PEM".equals(tls.get("ssl.keystore.type"));
        if (!isUsable && config.listeners().stream().anyMatch(GuardedServer::isTls)) {
            throw new ConfigException(
                    "https requires a key store of the type PKCS12 or JKS; set listeners.https.ssl.keystore.location and its password");
        }
    }

    private static boolean isTls(String listener) {
        return listener.toLowerCase(Locale.ROOT).startsWith("https");
    }

    private static boolean isLoopback(String listener) {
        try {
            String host = URI.create(listener).getHost();
            return host != null && InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            throw new ConfigException("listeners", listener, "the host is unknown");
        }
    }

    /** Returns true if only this machine can reach the server. */
    boolean isLocal() {
        return isLocal;
    }

    void serve(Herder herder, Monitor monitor) {
        additions.add(guards.apply(herder));
        adminAdditions.add(guards.apply(herder));
        additions.add(new Lags(monitor));
        initializeResources(herder);
    }

    @Override
    protected void configureExtensions(ResourceConfig regular, ResourceConfig admin) {
        super.configureExtensions(regular, admin);
        additions.forEach(regular::register);
        if (admin != null && !admin.isRegistered(additions.get(0))) {
            adminAdditions.forEach(admin::register);
        }
    }

    /** Serves the number of offsets that each sink has not committed. Public for Jersey. */
    @Path("/splashdam/lags")
    public record Lags(Monitor monitor) {
        @GET
        @Produces(MediaType.APPLICATION_JSON)
        public Map<String, Long> get() {
            return monitor.lags();
        }
    }
}
