package io.splashdam.streams.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.app.AppQueries;
import io.splashdam.streams.engine.runtime.StartFailure;
import io.splashdam.streams.errors.InvalidStateStoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the state stores of an application available over HTTP, as JSON. Requires {@code jackson-databind} on the class
 * path.
 *
 * <pre>{@code
 * try (StateServer server = StateServer.start(app, "127.0.0.1:7070")) { … }
 *
 * curl 127.0.0.1:7070/stores/counts/river               {"key":"river","value":12}
 * curl '127.0.0.1:7070/stores/counts?from=a&to=c'       {"store":"counts","rows":[…],"next":"…"}
 * curl '127.0.0.1:7070/stores/visits/page?fromTime=…'   the windows of one key
 * curl 127.0.0.1:7070/topology > topology.svg
 * }</pre>
 *
 * <p>A response contains the current rows of this process, including updates that are not committed yet. If the
 * application runs in several processes, a request for a key of another process is redirected there (status 307, which
 * {@code curl -L} follows). The response to a range query lists the addresses of the other processes.
 *
 * <p>If the broker requires a login, so does this server: the name and password of a user with READ on the application's
 * group (HTTP Basic). It then uses HTTPS unless it listens on loopback. Otherwise it should listen only in a trusted
 * network. Thread-safe.
 */
public final class StateServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StateServer.class);
    private static final int THREADS = 4;
    private static final int BACKLOG = 64;
    private static final String KEY_STORE = "javax.net.ssl.keyStore";
    private static final String LOCAL = "127.0.0.1";

    private final HttpServer server;
    private final ExecutorService threads;
    private final RequestRouter router;
    private final HttpGuard guard;

    private StateServer(HttpServer server, RequestRouter router, HttpGuard guard, String name) {
        this.guard = guard;
        this.server = server;
        this.router = router;
        this.threads = Executors.newFixedThreadPool(THREADS, task -> {
            Thread thread = new Thread(task, name + "-http");
            thread.setDaemon(true);
            return thread;
        });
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
        InetSocketAddress at = parse(address);
        boolean isLoopback = !at.isUnresolved() && at.getAddress().isLoopbackAddress();
        HttpUsers users = new AppQueries(app.internals()).readers();
        SSLContext context = tls == null && users.isSecured() && !isLoopback ? defaultTls(users, address) : tls;
        var guard = new HttpGuard(users, "READ on the application's group", isLoopback ? at.getHostString() : null);
        var router = new RequestRouter(app, context == null ? "http" : "https");
        try {
            StateServer created = new StateServer(
                    bind(at, context),
                    router,
                    guard,
                    app.internals().context().settings().applicationId());
            created.server.createContext("/", created::handle);
            created.server.setExecutor(created.threads);
            created.server.start();
            if (app.state() == State.CREATED) {
                app.internals().advertise(advertisedAddress(created.address()));
            }
            return created;
        } catch (IOException e) {
            throw new StartFailure(
                    "Cannot listen for HTTP at " + address + ": " + e.getMessage() + "; choose another address");
        }
    }

    private static SSLContext defaultTls(HttpUsers users, String address) {
        SSLContext ofBroker = BrokerCertificate.of(users);
        if (ofBroker != null) {
            return ofBroker;
        }
        if (System.getProperty(KEY_STORE) == null) {
            throw new StartFailure("Cannot accept passwords at " + address
                    + " without a certificate; listen on 127.0.0.1, or set -D" + KEY_STORE);
        }
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new StartFailure(
                    "Cannot read " + KEY_STORE + " (" + e.getCause() + "); check the file and its password");
        }
    }

    private static HttpServer bind(InetSocketAddress at, @Nullable SSLContext tls) throws IOException {
        if (tls == null) {
            return HttpServer.create(at, BACKLOG);
        }
        HttpsServer server = HttpsServer.create(at, BACKLOG);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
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
        return server.getAddress();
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

    private void handle(HttpExchange exchange) throws IOException {
        QueryResponse queryResponse = respond(exchange);
        exchange.getResponseHeaders().set("Content-Type", queryResponse.contentType() + "; charset=utf-8");
        if (queryResponse.location() != null) {
            exchange.getResponseHeaders().set("Location", queryResponse.location());
        }
        if (queryResponse.status() == HttpGuard.UNAUTHORIZED) {
            exchange.getResponseHeaders().set("WWW-Authenticate", HttpGuard.CHALLENGE);
        }
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(queryResponse.status(), isHead ? -1 : queryResponse.body().length);
        try (OutputStream out = exchange.getResponseBody()) {
            if (!isHead) {
                out.write(queryResponse.body());
            }
        }
    }

    private QueryResponse respond(HttpExchange exchange) {
        HttpGuard.Refusal refusal = guard.check(
                exchange.getRequestHeaders()::getFirst,
                exchange.getRemoteAddress().getAddress(),
                server instanceof HttpsServer);
        if (refusal != null) {
            return failed(refusal.status(), refusal.message());
        }
        String method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return failed(QueryResponse.METHOD_NOT_ALLOWED, method + " is not supported: stores can only be read");
        }
        try {
            return router.get(exchange.getRequestURI());
        } catch (QueryFailure e) {
            return failed(e.status(), String.valueOf(e.getMessage()));
        } catch (InvalidStateStoreException e) {
            return failed(QueryResponse.UNAVAILABLE, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            log.warn("The request {} failed", exchange.getRequestURI(), e);
            return failed(QueryResponse.SERVER_ERROR, "The request failed: " + e);
        }
    }

    private static QueryResponse failed(int status, String reason) {
        return QueryResponse.json(status, Map.of("error", reason));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
