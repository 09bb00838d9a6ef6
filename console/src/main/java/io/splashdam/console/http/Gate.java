package io.splashdam.console.http;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.console.HttpQuotas;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.console.Site;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Finds out who has sent a request that the guard of the port has let through. Thread-safe. */
public final class Gate {
    /** Required for POST. A page of another site cannot set it without asking first, which this server never permits. */
    static final String HEADER = "X-Requested-By";

    private final Site site;
    private final @Nullable Broker broker;
    private final AuditLog audit;
    private final Authorizer authorizer;
    private final HttpQuotas quotas;

    /** Without a broker, those who may read the metrics of the site may see everything. */
    public Gate(Site site, @Nullable Broker broker) {
        this.site = site;
        this.broker = broker;
        quotas = new HttpQuotas(broker == null ? null : broker.quotas(), "splashdam-console");
        audit = broker == null ? new AuditLog(InstantSource.system()) : broker.audit();
        authorizer = broker == null
                ? new Authorizer(BrokerConfig.of(Map.of()).authorizer(), () -> null, audit)
                : broker.authorizer();
    }

    /** Returns the user of a request, or throws a {@link Refusal}. May block while a password is checked. */
    public User admit(Request request) {
        if (request.body() != null && header(request, HEADER).isEmpty()) {
            throw Refusal.forbidden("A POST request requires the header " + HEADER + ", with any value.");
        }
        boolean isPrivate = request.isTls() || request.peer().isLoopbackAddress();
        if (!isPrivate && broker != null && broker.authentication().hasTls()) {
            throw Refusal.forbidden("The broker uses TLS, so other machines must open its console with https://.");
        }
        return new User(logIn(request), audit, quotas, HttpGuard.isLocal(request.headers(), request.peer()), isPrivate);
    }

    private Permissions logIn(Request request) {
        var known =
                new AtomicReference<>(authorizer.permissionsOf(new Caller(Caller.ANONYMOUS, request.peer(), "HTTP")));
        HttpUsers users = broker == null
                ? site.monitors()
                : broker.httpUsers(permissions -> {
                    known.set(permissions);
                    return true;
                });
        HttpGuard.Refusal refusal =
                HttpGuard.checkLogin(users, site.permission(), request.headers(), request.peer(), request.isTls());
        if (refusal != null) {
            throw new Refusal(refusal.status(), refusal.message() + ".");
        }
        return Objects.requireNonNull(known.get());
    }

    private static String header(Request request, String name) {
        return Objects.requireNonNullElse(request.headers().apply(name), "");
    }
}
