package io.splashdam.worker;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.observe.EventLine;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;
import org.apache.kafka.connect.runtime.rest.resources.InternalConnectResource;

/** Admits only the cluster's administrators to the REST API, and no web pages. Thread-safe. */
@SuppressWarnings("NullAway.Init") // Jersey sets the fields to proxies for the current request.
final class Guard implements ContainerRequestFilter {
    private final AuditLog audit = new AuditLog(InstantSource.system());
    private final HttpGuard guard;
    private final List<String> allowedOrigins;

    @Context
    private HttpServletRequest http;

    @Context
    private ResourceInfo resource;

    Guard(HttpGuard guard, List<String> allowedOrigins) {
        this.guard = guard;
        this.allowedOrigins = allowedOrigins;
    }

    Guard copy() {
        return new Guard(guard, allowedOrigins);
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        // Requests between workers are signed with a key from the config topic, which Connect checks (KIP-507).
        if (resource.getResourceClass() == InternalConnectResource.class
                || request.getUriInfo().getPath().equals("health")) {
            return;
        }
        boolean isOriginAllowed =
                allowedOrigins.contains("*") || allowedOrigins.contains(String.valueOf(http.getHeader("Origin")));
        InetAddress peer = InetAddress.getByName(http.getRemoteAddr());
        HttpGuard.Refusal refusal = guard.check(
                name -> isOriginAllowed && name.equals("Origin") ? null : http.getHeader(name), peer, http.isSecure());
        if (refusal != null) {
            request.abortWith(Response.status(refusal.status())
                    .header("WWW-Authenticate", refusal.status() == HttpGuard.UNAUTHORIZED ? HttpGuard.CHALLENGE : null)
                    .type(MediaType.APPLICATION_JSON)
                    .entity(new ErrorMessage(refusal.status(), refusal.message()))
                    .build());
        } else if (guard.users().isSecured() && !request.getMethod().matches("GET|HEAD|OPTIONS")) {
            audit(peer);
        }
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
