package io.splashdam.app.connect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.splashdam.connect.plugin.PluginErrors;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/** Sends requests to the REST API of a worker. Owned by one thread. */
final class RestApi {
    private static final long RETRY_NS = 100_000_000;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int REBALANCING = 409;

    private final URI base;
    private final Map<String, Object> client;
    private final Duration timeout;
    private final HttpClient http;
    private @Nullable String authorization;

    /** @param client the settings of a Kafka client, whose login and certificates are used */
    RestApi(String address, Map<String, Object> client, int timeoutMs) {
        if (!address.matches("(https?://)?([\\p{Alnum}.-]+|\\[[\\p{XDigit}:]+])(:\\d+)?(/[\\w./-]*)?")) {
            throw CommandFailure.usage("--connect is not an address", "expected HOST:PORT or a URL without a login");
        }
        this.base = URI.create((address.contains("://") ? "" : "http://") + address.replaceFirst("/$", ""));
        this.client = client;
        this.timeout = Duration.ofMillis(timeoutMs);
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (isTls()) {
            try (var tls = new DefaultSslEngineFactory()) {
                tls.configure(new AdminClientConfig(client).values());
                builder.sslContext(tls.sslContext());
            }
        }
        this.http = builder.build();
    }

    private boolean isTls() {
        return base.getScheme().equals("https");
    }

    static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    JsonNode get(String path) {
        return send("GET", path, null);
    }

    /** Returns a missing node if the resource does not exist. */
    JsonNode find(String path) {
        HttpResponse<String> response = request("GET", path, null);
        return response.statusCode() == NOT_FOUND ? MissingNode.getInstance() : result(response);
    }

    JsonNode send(String method, String path, @Nullable Object body) {
        return result(request(method, path, body));
    }

    /** Repeats a call until its result is the expected one or the time is up, and returns the last result. */
    <T> T repeat(Supplier<T> call, Predicate<T> isExpected) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        T result = call.get();
        while (!isExpected.test(result) && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(RETRY_NS);
            result = call.get();
        }
        return result;
    }

    private HttpResponse<String> request(String method, String path, @Nullable Object body) {
        return repeat(() -> once(method, path, body), response -> !isTemporary(response));
    }

    /** While a worker starts, Jetty answers for it. A rebalance ends soon. */
    private static boolean isTemporary(HttpResponse<String> response) {
        return response.statusCode() == REBALANCING
                || (response.statusCode() >= NOT_FOUND
                        && (response.body().contains("rebalance is expected")
                                || (!response.body().contains("error_code")
                                        && response.headers()
                                                .firstValue("Server")
                                                .orElse("")
                                                .startsWith("Jetty"))));
    }

    private HttpResponse<String> once(String method, String path, @Nullable Object body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                .timeout(timeout)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(Json.line(body)));
        Optional.ofNullable(authorization).ifPresent(value -> request.header("Authorization", value));
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == UNAUTHORIZED
                    && authorization == null
                    && (isTls() || InetAddress.getByName(base.getHost()).isLoopbackAddress())) {
                authorization = login();
                return once(method, path, body);
            }
            return response;
        } catch (ConnectException e) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    "no worker at " + base,
                    "start one with `splashdam broker --connect HOST:PORT`, or set another address with --connect");
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    "no response from " + base + " (" + e.getMessage() + ")",
                    "check --connect, or increase --timeout-ms");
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
                    "the worker at " + base + " requires a login",
                    "add --command-config with a client.properties, such as the one in DIR/security");
        }
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((options.get("username") + ":" + options.get("password"))
                                .getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode result(HttpResponse<String> response) {
        int status = response.statusCode();
        JsonNode body;
        try {
            body = Json.read(response.body());
        } catch (JsonProcessingException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    base + " does not respond like Kafka Connect (status " + status + ")",
                    "check --connect");
        }
        if (status < BAD_REQUEST) {
            return body;
        }
        ExitCode code = switch (status) {
            case BAD_REQUEST -> ExitCode.USAGE;
            case NOT_FOUND -> ExitCode.NOT_FOUND;
            case REBALANCING -> ExitCode.CONFLICT;
            default -> ExitCode.FAILED;
        };
        throw new CommandFailure(
                code,
                PluginErrors.of(body.path("message")
                        .asText("status " + status + " from " + base)
                        .replace('\n', ' ')),
                "");
    }
}
