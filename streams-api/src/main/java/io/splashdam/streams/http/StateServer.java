package io.splashdam.streams.http;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.Site;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.app.InstanceContext;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.query.AppQueries;
import io.splashdam.streams.engine.settings.AppSettings;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Serves the health, metrics and state stores of applications over HTTP. Requires {@code splashdam-server} on the class
 * path. An embedded application also appears on the {@code console.listener}
 * of its broker, without this class.
 *
 * <pre>{@code
 * try (StateServer server = StateServer.start(app, "127.0.0.1:7070")) { … }
 *
 * curl 127.0.0.1:7070/stores/counts/river               {"key":"river","value":12}
 * curl '127.0.0.1:7070/stores/counts?from=a&to=c'       {"store":"counts","rows":[…],"next":"…"}
 * curl '127.0.0.1:7070/stores/visits/page?fromTime=…'   the windows of one key
 * curl 127.0.0.1:7070/topology > topology.svg
 * curl 127.0.0.1:7070/health                            also /ready and /metrics
 * }</pre>
 *
 * <p>A response contains the current rows of this process, including updates that are not committed yet, unless
 * {@code default.interactive.query.isolation.level} is {@code READ_COMMITTED}. If the application runs in several processes, a request for a key of another process is redirected there (status 307, which
 * {@code curl -L} follows). The response to a range query lists the addresses of the other processes.
 *
 * <p>If the broker requires a login, so does this server: the name and password of a user with READ on the application's
 * group (HTTP Basic). It then uses HTTPS unless it listens on loopback. Otherwise it should listen only in a trusted
 * network. Thread-safe.
 *
 * <p>A query in Java for a key that does not exist costs a request to each instance, because its producer may have any partitioner.
 * {@code store(StoreQueryParameters)} reads only its own instance. If the servers require logins and are not on loopback, the
 * instances use HTTPS, so the JVM must trust their certificates.
 *
 * <p>Keys and values with a schema have the JSON of {@code splashdam consume}. If their schema cannot be fetched, they are
 * {@code {"undecoded": REASON, "hex": BYTES}}. A request is redirected until an instance has the key, or all have been searched. A
 * standby redirects to the active instance.
 */
public final class StateServer implements AutoCloseable {
    private static final String KEY_STORE = "javax.net.ssl.keyStore";
    private static final String HOST_NAMES = "state.server.host.names";
    private static final String LOCAL = "127.0.0.1";

    private final Site site;
    private final ConsoleFactory.Server server;
    private final InetSocketAddress address;

    private StateServer(Site site, ConsoleFactory.Server server, InetAddress host) {
        this.site = site;
        this.server = server;
        this.address = new InetSocketAddress(host, server.port());
    }

    /**
     * Starts a server, which listens until it is closed.
     *
     * <p>If it starts before the application, the other instances learn its address. Set {@code application.server} if
     * they must use another address. This is necessary if the server listens on {@code 0.0.0.0}.
     *
     * @param address {@code host:port}, or only a port to listen on 127.0.0.1. Port 0 selects a free port, which {@link
     *     #address} returns.
     * @throws IllegalArgumentException if the address is invalid
     * @throws StartFailure if the server cannot listen on the address
     */
    public static StateServer start(KafkaStreams app, String address) {
        return start(app, address, null);
    }

    /**
     * Starts a server like {@link #start(KafkaStreams, String)}, with a certificate of its own.
     *
     * @param tls the context for HTTPS. If it is null and logins need encryption, the certificate is that of the embedded broker, or else
     *     that of the system property {@code javax.net.ssl.keyStore}
     */
    public static StateServer start(KafkaStreams app, String address, @Nullable SSLContext tls) {
        InstanceContext context = app.unwrap(Lifecycle.class).context();
        return start(context.settings(), context.logClient(), address, tls).add(app);
    }

    /**
     * Starts a server like {@link #start(KafkaStreams, String)}, to which applications are {@linkplain #add added}
     * later. If there is no broker in this process, its metrics require READ on the group {@code application.id} of
     * these settings.
     */
    public static StateServer start(StreamsConfig config, LogConnection log, String address) {
        return start(new AppSettings(config), log.unwrap(LogClient.class), address, null);
    }

    private static StateServer start(AppSettings settings, LogClient log, String address, @Nullable SSLContext tls) {
        InetSocketAddress at = parse(address);
        HttpUsers users = AppQueries.readers(settings, log);
        Supplier<SSLEngine> engines = tls != null ? engines(tls) : requiredTls(users, at);
        Site site = log.host() instanceof ConsoleHost host
                ? host.site().withoutComponents(guard(settings))
                : Site.withoutBroker(guard(settings), users, "READ on the group " + settings.applicationId());
        try {
            return new StateServer(site, site.serve(at, ConsoleConfig.OF_APPLICATIONS, engines), at.getAddress());
        } catch (IOException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new StartFailure(
                    "Cannot listen for HTTP at " + address + ": " + cause.getMessage()
                            + (e.getCause() == null ? "" : "; choose another address"),
                    e);
        }
    }

    /** Shows an application, below {@code /applications/ID}. Should be called before it is started. Returns this server. */
    public StateServer add(KafkaStreams app) {
        site.addApplication(new ShownApplication(app.unwrap(Lifecycle.class)));
        if (app.state() == State.CREATED) {
            app.unwrap(Lifecycle.class).advertise(advertisedAddress(address));
        }
        return this;
    }

    /** Returns the internal side of this object, for Splashdam's own modules. The result is not part of the public API. */
    public <T> T unwrap(Class<T> type) {
        return type.cast(site);
    }

    /** Other instances redirect clients to {@code application.server}. */
    static HttpGuard guard(AppSettings settings) {
        return new HttpGuard(HOST_NAMES, settings.list(HOST_NAMES))
                .withHosts(List.of(settings.text("application.server")));
    }

    /** Returns null if no passwords cross the network. */
    static @Nullable Supplier<SSLEngine> requiredTls(HttpUsers users, InetSocketAddress at) {
        if (!users.isSecured() || (!at.isUnresolved() && at.getAddress().isLoopbackAddress())) {
            return null;
        }
        if (users.newServerEngine() != null) {
            // Each engine has the broker's current certificate.
            return () -> Objects.requireNonNull(users.newServerEngine());
        }
        if (System.getProperty(KEY_STORE) == null) {
            throw new StartFailure("Cannot accept passwords at " + at.getHostString() + ":" + at.getPort()
                    + " without a certificate; listen on 127.0.0.1, or set -D" + KEY_STORE);
        }
        try {
            return engines(SSLContext.getDefault());
        } catch (NoSuchAlgorithmException e) {
            throw new StartFailure(
                    "Cannot read " + KEY_STORE + " (" + e.getCause() + "); check the file and its password");
        }
    }

    private static Supplier<SSLEngine> engines(SSLContext tls) {
        return () -> {
            SSLEngine engine = tls.createSSLEngine();
            engine.setUseClientMode(false);
            return engine;
        };
    }

    private static InetSocketAddress parse(String address) {
        int colon = address.lastIndexOf(':');
        try {
            return new InetSocketAddress(
                    colon < 0 ? LOCAL : address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("HTTP address " + address + ": expected host:port, or a port", e);
        }
    }

    /** Returns the address on which the server listens. */
    public InetSocketAddress address() {
        return address;
    }

    /** Returns the address on which the server listens in the form {@code host:port}. */
    @Override
    public String toString() {
        return text(address());
    }

    private static String text(InetSocketAddress address) {
        String host = address.getAddress().getHostAddress();
        return (address.getAddress() instanceof Inet6Address ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    /**
     * Returns the address that other instances learn. It is empty if the server listens on all addresses, because
     * 0.0.0.0 would lead the others to themselves.
     */
    static String advertisedAddress(InetSocketAddress address) {
        return address.getAddress().isAnyLocalAddress() ? "" : text(address);
    }

    @Override
    public void close() {
        server.close();
    }
}
