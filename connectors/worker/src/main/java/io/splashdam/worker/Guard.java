package io.splashdam.worker;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.observe.EventLine;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.connect.runtime.distributed.Crypto;
import org.apache.kafka.connect.runtime.rest.InternalRequestSignature;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;
import org.glassfish.jersey.server.CloseableService;
import org.jspecify.annotations.Nullable;

/**
 * Admits only the cluster's administrators to the REST API, and no web pages. It runs before a resource is
 * chosen, because Connect logs a stack trace for a wrong method or media type. Thread-safe.
 */
@PreMatching
@SuppressWarnings("NullAway.Init") // Jersey sets the fields to proxies for the current request.
final class Guard implements ContainerRequestFilter {
    private static final Pattern OF_WORKERS = Pattern.compile("POST connectors/[^/]+/tasks|PUT connectors/[^/]+/fence");

    private final AuditLog audit = new AuditLog(InstantSource.system());
    private final HttpGuard guard;
    private final HttpUsers administrators;
    private final List<String> allowedOrigins;
    private final RestLimits limits;
    private final Herder herder;

    @Context
    private HttpServletRequest http;

    @Context
    private CloseableService atEnd;

    @Context
    private HttpHeaders headers;

    Guard(HttpGuard guard, HttpUsers administrators, List<String> allowedOrigins, RestLimits limits, Herder herder) {
        this.herder = herder;
        this.limits = limits;
        this.guard = guard;
        this.administrators = administrators;
        this.allowedOrigins = allowedOrigins;
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        String target = request.getMethod() + " " + request.getUriInfo().getPath(false);
        if (target.matches("(GET|HEAD) health")) {
            request.getHeaders().remove(HttpHeaders.ACCEPT);
            request.getHeaders().remove(HttpHeaders.CONTENT_TYPE);
            return;
        }
        InetAddress peer = InetAddress.getByName(http.getRemoteAddr());
        // Requests between workers are signed with a key from the config topic (KIP-507).
        boolean isOfWorker = OF_WORKERS.matcher(target).matches();
        HttpUsers users = isOfWorker ? HttpUsers.EVERYONE : administrators;
        HttpGuard.Refusal refusal = checkSite();
        if (refusal == null) {
            refusal = HttpGuard.checkLogin(users, "ALTER on the cluster", http::getHeader, peer, http.isSecure());
        }
        if (refusal == null) {
            refusal = limits.receive(request, http.getServletConnection().getConnectionId(), atEnd);
        }
        if (refusal != null) {
            request.abortWith(Response.status(refusal.status())
                    .header("WWW-Authenticate", refusal.status() == HttpGuard.UNAUTHORIZED ? HttpGuard.CHALLENGE : null)
                    .type(MediaType.APPLICATION_JSON)
                    .entity(new ErrorMessage(refusal.status(), refusal.message()))
                    .build());
        } else if (isOfWorker && administrators.isSecured()) {
            // Connect would parse the body before it checks the signature.
            byte[] body = request.getEntityStream().readAllBytes();
            herder.requireSignature(InternalRequestSignature.fromHeaders(Crypto.SYSTEM, body, headers));
            request.setEntityStream(new ByteArrayInputStream(body));
        } else if (users.isSecured() && !request.getMethod().matches("GET|HEAD|OPTIONS")) {
            audit(peer);
        }
    }

    /** Of a site that {@code access.control.allow.origin} names, only the host is checked. */
    private HttpGuard.@Nullable Refusal checkSite() {
        boolean isOriginAllowed =
                allowedOrigins.contains("*") || allowedOrigins.contains(String.valueOf(http.getHeader("Origin")));
        return guard.checkSite(name -> isOriginAllowed && !name.equals("Host") ? null : http.getHeader(name), false);
    }

    /** The broker sees only the worker's own login. A request is recorded before it can run code. */
    private void audit(InetAddress peer) {
        HttpUsers.Login login =
                http.isSecure() || peer.isLoopbackAddress() ? HttpGuard.login(http.getHeader("Authorization")) : null;
        audit.change(EventLine.of("connect.requested")
                .with("method", http.getMethod())
                .with("path", http.getRequestURI())
                .with("principal", login == null ? Caller.ANONYMOUS : "User:" + login.user())
                .with("address", peer.getHostAddress()));
    }
}
