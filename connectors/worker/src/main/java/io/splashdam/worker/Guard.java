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
import org.jspecify.annotations.Nullable;

/** Admits only the cluster's administrators to the REST API, and no web pages. Thread-safe. */
@SuppressWarnings("NullAway.Init") // Jersey sets the fields to proxies for the current request.
final class Guard implements ContainerRequestFilter {
    private final AuditLog audit = new AuditLog(InstantSource.system());
    private final HttpGuard guard;
    private final HttpUsers administrators;
    private final List<String> allowedOrigins;

    @Context
    private HttpServletRequest http;

    @Context
    private ResourceInfo resource;

    Guard(HttpGuard guard, HttpUsers administrators, List<String> allowedOrigins) {
        this.guard = guard;
        this.administrators = administrators;
        this.allowedOrigins = allowedOrigins;
    }

    Guard copy() {
        return new Guard(guard, administrators, allowedOrigins);
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        if (request.getUriInfo().getPath().equals("health")) {
            return;
        }
        InetAddress peer = InetAddress.getByName(http.getRemoteAddr());
        // Requests between workers are signed with a key from the config topic, which Connect checks (KIP-507).
        HttpUsers users = resource.getResourceClass() == InternalConnectResource.class ? HttpUsers.EVERYONE : administrators;
        HttpGuard.Refusal refusal = checkSite();
        if (refusal == null) {
            refusal = HttpGuard.checkLogin(users, "ALTER on the cluster", http::getHeader, peer, http.isSecure());
        }
        if (refusal != null) {
            request.abortWith(Response.status(refusal.status())
                    .header("WWW-Authenticate", refusal.status() == HttpGuard.UNAUTHORIZED ? HttpGuard.CHALLENGE : null)
                    .type(MediaType.APPLICATION_JSON)
                    .entity(new ErrorMessage(refusal.status(), refusal.message()))
                    .build());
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
