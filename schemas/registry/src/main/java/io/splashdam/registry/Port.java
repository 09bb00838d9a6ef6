package io.splashdam.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.HttpHandler;
import io.splashdam.broker.console.HttpQuotas;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Admits the requests of the registry's port as the console does (docs/internals/design/security.md), and gives every
 * error Confluent's form. Thread-safe.
 */
record Port(Broker broker, HttpGuard guard, HttpQuotas quotas, Routes routes, String token) implements HttpHandler {
    private static final String CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";

    /** Applications, connectors and the console of this process have neither ACLs nor quotas. */
    private static final String OWN_PROCESS = "Process:embedded";

    @Override
    public @Nullable SSLEngine newServerEngine() {
        return broker.authentication().newServerEngine();
    }

    @Override
    public List<String> methodsWithBody(String path) {
        return List.of("POST", "PUT", "DELETE");
    }

    @Override
    public Page at(Request request) {
        String accepted = String.valueOf(request.headers().apply("Accept"));
        String type = accepted.contains("application/json") && !accepted.contains(CONTENT_TYPE)
                ? "application/json"
                : CONTENT_TYPE;
        try {
            Access access = admit(request);
            Caller caller = access.permissions().caller();
            String body = caller.principal().equals(OWN_PROCESS)
                    ? routes.respond(request, access)
                    : quotas.timed(caller.user(), () -> routes.respond(request, access));
            return new Page(Page.OK, type, body, null, 0, Map.of());
        } catch (HttpQuotas.Exceeded e) {
            return page(new Refusal(Page.TOO_MANY_REQUESTS, String.valueOf(e.getMessage())), type)
                    .withRetryAfter(e.seconds);
        } catch (Refusal refusal) {
            return page(refusal, type);
        }
    }

    private Access admit(Request request) {
        byte[] login = String.valueOf(request.headers().apply("Authorization")).getBytes(UTF_8);
        if (MessageDigest.isEqual(login, ("Bearer " + token).getBytes(UTF_8))) {
            return new Access(broker.authorizer().unrestricted(new Caller(OWN_PROCESS, request.peer(), "HTTP")), true);
        }
        require(guard.checkSite(request.headers(), false));
        boolean isPrivate = request.isTls() || request.peer().isLoopbackAddress();
        if (!isPrivate && broker.authentication().hasTls()) {
            throw new Refusal(Page.FORBIDDEN, "The broker uses TLS, so other machines must use https:// here.");
        }
        var known = new AtomicReference<>(
                broker.authorizer().permissionsOf(new Caller(Caller.ANONYMOUS, request.peer(), "HTTP")));
        HttpUsers everyUser = broker.httpUsers(permissions -> {
            known.set(permissions);
            return true;
        });
        require(HttpGuard.checkLogin(everyUser, "a login", request.headers(), request.peer(), request.isTls()));
        return new Access(Objects.requireNonNull(known.get()), isPrivate);
    }

    private static void require(HttpGuard.@Nullable Refusal refusal) {
        if (refusal != null) {
            throw new Refusal(refusal.status(), refusal.message() + ".");
        }
    }

    @Override
    public Page error(int status, String reason) {
        return page(new Refusal(status, reason), CONTENT_TYPE);
    }

    private static Page page(Refusal refusal, String type) {
        String body = Json.text(new Failure(refusal.code(), String.valueOf(refusal.getMessage())));
        return new Page(refusal.status(), type, body, null, refusal.status() == Page.UNAVAILABLE ? 1 : 0, Map.of());
    }

    private record Failure(int error_code, String message) {}
}
