package io.splashdam.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.http.HttpSender;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Sends requests to the URLs of a registry in turn, until one of them gives a final response. */
final class RegistryHttp {
    static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

    private static final Logger log = LoggerFactory.getLogger(RegistryClient.class);
    private static final String PREFIX = "schema.registry.";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration WITHOUT_RETRIES = Duration.ofSeconds(3);
    private static final long FIRST_PAUSE_MS = 50;
    private static final long MAX_PAUSE_MS = 1_000;
    private static final int ATTEMPTS_PER_WARNING = 30;

    /** The statuses with which a registry refuses a request for its content. */
    private static final Set<Integer> FINAL = Set.of(400, 404, 409, 413, 422);

    /** The error code of a registry that is read-only, or in the middle of an import. */
    private static final int WRONG_MODE = 42205;

    private final List<URI> urls;
    private final @Nullable String authorization;
    private final long timeoutMs;
    private final Predicate<RegistryUnavailableException> isRetried;
    private final HttpSender http;
    private volatile int current;

    /** Each client has a thread, so those without certificates of their own are one. */
    private static final class Shared {
        static final HttpSender CLIENT = new HttpSender(null);
    }

    RegistryHttp(Map<String, ?> settings, Predicate<RegistryUnavailableException> isRetried) {
        this.urls = Arrays.stream(Objects.toString(settings.get(RegistryClient.URL), "")
                        .replaceAll("^\\[|]$", "")
                        .split(","))
                .map(RegistryHttp::url)
                .toList();
        this.authorization = authorization(settings, urls.get(0));
        Object timeout = Objects.<Object>requireNonNullElse(settings.get(RegistryClient.TIMEOUT), 60_000);
        this.timeoutMs = (Long) ConfigDef.parseType(RegistryClient.TIMEOUT, timeout, ConfigDef.Type.LONG);
        this.isRetried = isRetried;
        this.http = client(settings);
    }

    private static URI url(String text) {
        if (!text.strip()
                .matches(
                        "https?://([\\w.~%!$&'()*+;=:-]+@)?([\\p{Alnum}.-]+|\\[[\\p{XDigit}:]+])(:\\d+)?(/[\\w./-]*)?")) {
            // The text may contain a password.
            throw new ConfigException(RegistryClient.URL
                    + " is invalid: expected URLs such as http://127.0.0.1:8081, separated by commas. Java does not accept"
                    + " an underscore in a host");
        }
        return URI.create(text.strip().replaceFirst("/$", ""));
    }

    private static @Nullable String authorization(Map<String, ?> settings, URI url) {
        Object login = setting(settings, "basic.auth.user.info");
        if ("SASL_INHERIT".equals(setting(settings, "basic.auth.credentials.source"))) {
            Object jaas =
                    ConfigDef.parseType("sasl.jaas.config", settings.get("sasl.jaas.config"), ConfigDef.Type.PASSWORD);
            Map<String, ?> options = JaasContext.loadClientContext(
                            jaas == null ? Map.of() : Map.of("sasl.jaas.config", jaas))
                    .configurationEntries()
                    .get(0)
                    .getOptions();
            login = options.get("username") + ":" + options.get("password");
        }
        String text =
                login instanceof Password password ? password.value() : Objects.toString(login, url.getUserInfo());
        Object token = setting(settings, "bearer.auth.token");
        if (token != null) {
            return "Bearer " + token;
        }
        return text == null || text.isEmpty()
                ? null
                : "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static @Nullable Object setting(Map<String, ?> settings, String name) {
        return settings.get(settings.containsKey(name) ? name : PREFIX + name);
    }

    private static HttpSender client(Map<String, ?> settings) {
        Map<String, Object> tls = new HashMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(PREFIX + "ssl.")) {
                tls.put(key.substring(PREFIX.length()), value);
            }
        });
        if (tls.isEmpty()) {
            return Shared.CLIENT;
        }
        try (var factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(tls));
            return new HttpSender(factory.sslContext());
        }
    }

    /** Implements {@link RegistryClient#send}. */
    JsonNode send(String method, String path, @Nullable Object body) {
        long startNs = System.nanoTime();
        int first = current;
        long pauseMs = FIRST_PAUSE_MS;
        for (int attempt = 1; ; attempt++) {
            current = (first + attempt - 1) % urls.size();
            try {
                return sendTo(urls.get((first + attempt - 1) % urls.size()), method, path, body);
            } catch (RegistryUnavailableException e) {
                if (attempt % urls.size() == 0) {
                    if (!isRetried.test(e) || (System.nanoTime() - startNs) / 1_000_000 >= timeoutMs) {
                        throw e;
                    }
                    if (attempt / urls.size() % ATTEMPTS_PER_WARNING == 1) {
                        log.warn("{}; trying again", e.getMessage());
                    }
                    pause(pauseMs, e);
                    pauseMs = Math.min(MAX_PAUSE_MS, 2 * pauseMs);
                }
            }
        }
    }

    private static void pause(long ms, RegistryUnavailableException failure) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    private JsonNode sendTo(URI url, String method, String path, @Nullable Object body) {
        String base = url.toString().replaceFirst("//[^/]*@", "//");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                .header("Accept", "application/vnd.schemaregistry.v1+json, application/json")
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(
                                        JSON.valueToTree(body).toString()));
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        try {
            Duration timeout = timeoutMs == 0 ? WITHOUT_RETRIES : REQUEST_TIMEOUT;
            return result(base, http.send(request, timeout, HttpResponse.BodyHandlers.ofString()));
        } catch (IOException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new RegistryUnavailableException(
                    0, "The schema registry at " + base + " does not respond (" + e + ")");
        }
    }

    private static JsonNode result(String base, HttpResponse<String> response) {
        int status = response.statusCode();
        JsonNode body = parse(response.body());
        if (status / 100 == 2 && !body.isMissingNode()) {
            return body;
        }
        String message = body.path("message").asString("");
        int code = body.path("error_code").asInt(0);
        // A proxy gives the same statuses without a code, and a wrong path a 404 that does not say what is unknown.
        if (FINAL.contains(status) && code > (status == 404 ? 404 : 0) && code != WRONG_MODE) {
            throw new RegistryRefusal(status, message.isEmpty() ? "Status " + status + " from " + base : message);
        }
        throw new RegistryUnavailableException(
                status,
                "The schema registry at " + base + " responds with status " + status
                        + (message.isEmpty() ? "" : " (" + message + ")"));
    }

    private static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }
}
