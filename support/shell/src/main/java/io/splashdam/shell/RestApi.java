package io.splashdam.shell;

import io.splashdam.http.HttpSender;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Sends requests to a JSON API, and turns its errors into failures of the command. Owned by one thread. */
public final class RestApi {
    private static final long RETRY_NS = 100_000_000;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final Server server;
    private final URI base;
    private final Map<String, Object> client;
    private final Duration timeout;
    private final Transport transport;
    private @Nullable String authorization;
    private @Nullable String token;
    private String remedyOfToken = "";

    /**
     * Describes the kind of server that has the API.
     *
     * @param option the option that sets its address
     * @param start a command that starts it
     * @param isTemporary selects the responses after which a request is repeated
     * @param message returns the sentence in the body of an error, or an empty text
     */
    public record Server(
            String name,
            String option,
            String start,
            Predicate<Response> isTemporary,
            Function<JsonNode, String> message) {}

    /** Holds the status, the headers and the body of a response. */
    public record Response(int statusCode, HttpHeaders headers, String body) {
        /** Creates a response without headers. */
        public Response(int statusCode, String body) {
            this(statusCode, HttpHeaders.of(Map.of(), (name, value) -> true), body);
        }
    }

    /** Sends one request, whose body is JSON or null. */
    public interface Transport {
        Response send(String method, String path, @Nullable String body);
    }

    /** @param client the settings of a Kafka client, whose login and certificates are used */
    public RestApi(Server server, String address, Map<String, Object> client, int timeoutMs) {
        if (!address.matches("(https?://)?([\\p{Alnum}.-]+|\\[[\\p{XDigit}:]+])(:\\d+)?(/[\\w./-]*)?")) {
            throw CommandFailure.usage(
                    server.option + " is not an address", "expected HOST:PORT or a URL without a login");
        }
        this.base = URI.create((address.contains("://") ? "" : "http://") + address.replaceFirst("/$", ""));
        this.server = server;
        this.client = client;
        this.timeout = Duration.ofMillis(timeoutMs);
        if (isTls()) {
            try (var tls = new DefaultSslEngineFactory()) {
                tls.configure(new AdminClientConfig(client).values());
                this.transport = over(new HttpSender(tls.sslContext()));
            }
        } else {
            this.transport = over(new HttpSender(null));
        }
    }

    /** Creates a client for a server in this process. */
    RestApi(Server server, Transport transport, int timeoutMs) {
        this.server = server;
        this.base = URI.create(server.name);
        this.client = Map.of();
        this.timeout = Duration.ofMillis(timeoutMs);
        this.transport = transport;
    }

    private Transport over(HttpSender http) {
        return (method, path, body) -> once(http, method, path, body);
    }

    /** Declares that the server may require a token instead of a login. {@code given} is null if the user has named none. */
    RestApi withToken(@Nullable String given) {
        token = given == null || given.isBlank() ? null : given.strip();
        remedyOfToken = ", or --token if the pipeline has a webhook with a token or a secret";
        return this;
    }

    private boolean isTls() {
        return base.getScheme().equals("https");
    }

    public static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    public JsonNode get(String path) {
        return send("GET", path, null);
    }

    /** Returns a missing node if the resource does not exist. */
    public JsonNode find(String path) {
        Response response = request("GET", path, null);
        return response.statusCode() == NOT_FOUND ? MissingNode.getInstance() : result(response);
    }

    public JsonNode send(String method, String path, @Nullable Object body) {
        return result(request(method, path, body));
    }

    /** Repeats a call until its result is the expected one or the time is up, and returns the last result. */
    public <T> T repeat(Supplier<T> call, Predicate<T> isExpected) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        T result = call.get();
        while (!isExpected.test(result) && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(RETRY_NS);
            result = call.get();
        }
        return result;
    }

    private Response request(String method, String path, @Nullable Object body) {
        return repeat(
                () -> transport.send(method, path, body == null ? null : Json.line(body)), server.isTemporary.negate());
    }

    private Response once(HttpSender http, String method, String path, @Nullable String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                .header("Content-Type", "application/json")
                .header("X-Requested-By", "splashdam")
                .method(
                        method,
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        Optional.ofNullable(authorization).ifPresent(value -> request.header("Authorization", value));
        try {
            HttpResponse<String> response = http.send(request, timeout, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == UNAUTHORIZED
                    && authorization == null
                    && (token != null
                            || isTls()
                            || InetAddress.getByName(base.getHost()).isLoopbackAddress())) {
                authorization = token == null ? login() : "Bearer " + token;
                return once(http, method, path, body);
            }
            return new Response(response.statusCode(), response.headers(), response.body());
        } catch (ConnectException e) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    "no " + server.name + " at " + base,
                    "start one with `" + server.start + "`, or set another address with " + server.option);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    "no response from " + base + " (" + e.getMessage() + ")",
                    "check " + server.option + ", or increase --timeout-ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "");
        }
    }

    private String login() {
        Map<String, ?> options = client.containsKey("sasl.jaas.config")
                ? JaasContext.loadClientContext(new AdminClientConfig(client).values())
                        .configurationEntries()
                        .get(0)
                        .getOptions()
                : Map.of();
        if (!options.containsKey("password")) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the " + server.name + " at " + base + " requires a login",
                    "add --command-config with a client.properties, such as the one in DIR/security" + remedyOfToken);
        }
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((options.get("username") + ":" + options.get("password"))
                                .getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode result(Response response) {
        int status = response.statusCode();
        JsonNode body;
        try {
            body = Json.read(response.body());
        } catch (JacksonException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    base + " does not respond like a " + server.name + " (status " + status + ")",
                    "check " + server.option);
        }
        if (status < BAD_REQUEST) {
            return body;
        }
        ExitCode code = switch (status) {
            case BAD_REQUEST -> ExitCode.USAGE;
            case NOT_FOUND -> ExitCode.NOT_FOUND;
            case CONFLICT -> ExitCode.CONFLICT;
            default -> ExitCode.FAILED;
        };
        String message = server.message.apply(body);
        throw new CommandFailure(code, message.isEmpty() ? "status " + status + " from " + base : message, "");
    }
}
