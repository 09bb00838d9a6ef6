package io.splashdam.server.console;

import static io.netty.handler.codec.http.HttpResponseStatus.NOT_FOUND;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.splashdam.broker.BrokerStatus;
import io.splashdam.broker.BrokerStatus.Phase;
import io.splashdam.broker.Problem;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.observe.Metrics;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the console's pages. Thread-safe. May block while the disk or a coordinator is slow. */
final class Pages {
    private static final String METRICS_FORMAT = "text/plain; version=0.0.4; charset=utf-8";

    private final BrokerStatus status;
    private final Metrics metrics;
    private final HttpGuard guard;

    Pages(BrokerStatus status, Metrics metrics, HttpGuard guard) {
        this.guard = guard;
        this.status = status;
        this.metrics = metrics;
    }

    HttpUsers users() {
        return guard.users();
    }

    Page at(String path, Function<String, @Nullable String> headers, InetAddress peer, boolean isTls) {
        boolean isPublic = path.equals("/health") || path.equals("/ready");
        HttpGuard.Refusal refusal = isPublic ? null : guard.check(headers, peer, isTls);
        if (refusal != null) {
            return Page.text(HttpResponseStatus.valueOf(refusal.status()), refusal.message());
        }
        // Reasons can contain paths and the names of topics.
        boolean showsReason = peer.isLoopbackAddress() || !users().isSecured();
        return switch (path) {
            case "/" -> Page.text(OK, "splashdam: /health /ready /metrics");
            case "/health" -> health(showsReason);
            case "/ready" -> ready(showsReason);
            case "/metrics" -> new Page(OK, METRICS_FORMAT, metrics.page());
            default -> Page.text(NOT_FOUND, "Not found; try /health, /ready or /metrics");
        };
    }

    /** Liveness: returns status 503 only if a restart would help. Other problems are reported with status 200. */
    private Page health(boolean showsReason) {
        List<Problem> problems = status.problems();
        boolean isHealthy = problems.stream().noneMatch(Problem::needsRestart);
        return Page.json(
                isHealthy ? OK : SERVICE_UNAVAILABLE,
                "{\"status\":\"" + (isHealthy ? "ok" : "failed") + "\",\"phase\":\"" + status.phase() + "\""
                        + (showsReason ? reason(problems) : "") + "}");
    }

    /** Readiness: returns status 503 while the broker cannot serve all requests. */
    private Page ready(boolean showsReason) {
        List<Problem> problems = status.problems();
        boolean isReady = status.phase() == Phase.READY && problems.isEmpty();
        return Page.json(
                isReady ? OK : SERVICE_UNAVAILABLE,
                "{\"ready\":" + isReady + ",\"phase\":\"" + status.phase() + "\""
                        + (showsReason ? reason(problems) : "") + "}");
    }

    private static String reason(List<Problem> problems) {
        if (problems.isEmpty()) {
            return "";
        }
        String all = problems.stream().map(Problem::toString).collect(Collectors.joining("; "));
        return ",\"reason\":\"" + escaped(all) + "\"";
    }

    private static String escaped(String text) {
        StringBuilder json = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '"' || next == '\\') {
                json.append('\\').append(next);
            } else {
                json.append(Character.isISOControl(next) ? ' ' : next);
            }
        }
        return json.toString();
    }
}
