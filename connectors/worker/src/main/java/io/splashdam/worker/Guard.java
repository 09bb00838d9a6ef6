package io.splashdam.worker;

import io.splashdam.broker.access.HttpGuard;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;
import org.apache.kafka.connect.runtime.rest.resources.InternalConnectResource;

/** Admits only the cluster's administrators to the REST API, and no web pages. Thread-safe. */
@SuppressWarnings("NullAway.Init") // Jersey sets the fields to proxies for the current request.
final class Guard implements ContainerRequestFilter {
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
        HttpGuard.Refusal refusal = guard.check(
                name -> isOriginAllowed && name.equals("Origin") ? null : http.getHeader(name),
                InetAddress.getByName(http.getRemoteAddr()),
                http.isSecure());
        if (refusal != null) {
            request.abortWith(Response.status(refusal.status())
                    .header("WWW-Authenticate", refusal.status() == HttpGuard.UNAUTHORIZED ? HttpGuard.CHALLENGE : null)
                    .type(MediaType.APPLICATION_JSON)
                    .entity(new ErrorMessage(refusal.status(), refusal.message()))
                    .build());
        }
    }
}
