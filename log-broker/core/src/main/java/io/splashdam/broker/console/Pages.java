package io.splashdam.broker.console;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Finds the page of a request, and checks who may read it.
 *
 * <pre>
 *   /health, /ready                 everyone
 *   /, /web/…, /api/…               the web console, if there is one, which checks the login itself
 *   /sources/NAME                   a source of a pipeline, which checks the login itself
 *   /, /metrics, /applications      the monitors of the site
 *   /applications/NAME/…            the readers of the application
 *   /stores/STORE/…, /topology      the same, if exactly one application has such a page
 * </pre>
 *
 * <p>If a source has a secret, all pages without logins except the probes also require one of the {@link PortTokens}.
 *
 * <p>Thread-safe. May block while a login is checked, or while the disk or a coordinator is slow.
 */
public final class Pages implements HttpHandler {
    private static final String APPLICATIONS = "applications";
    private static final List<String> ADDRESSES = List.of("/health", "/ready", "/metrics", "/applications");

    private final Site site;
    private final HttpGuard guard;
    private final @Nullable Supplier<SSLEngine> requiredTls;

    Pages(Site site, HttpGuard guard, @Nullable Supplier<SSLEngine> requiredTls) {
        this.site = site;
        this.guard = guard;
        this.requiredTls = requiredTls;
    }

    @Override
    public @Nullable SSLEngine newServerEngine() {
        return requiredTls != null ? requiredTls.get() : site.monitors().newServerEngine();
    }

    @Override
    public List<String> methodsWithBody(String path) {
        if (path.startsWith(Request.SOURCES)) {
            return List.of("POST", "OPTIONS");
        }
        return path.startsWith(Request.API) ? List.of("POST") : List.of();
    }

    @Override
    public Page error(int status, String reason) {
        return Page.error(status, reason);
    }

    @Override
    public int maxBodyBytes(String path) {
        SourceEndpoint source = site.sources().at(path);
        return source == null ? Request.MAX_BODY_BYTES : source.maxBodyBytes();
    }

    @Override
    public Page refuseBody(String path, int status, String reason) {
        SourceEndpoint source = site.sources().at(path);
        return source == null ? error(status, reason) : source.refuseBody(status, reason);
    }

    @Override
    public void accept(Request request, Consumer<Page> respond) {
        if (!request.isOfSource()) {
            respond.accept(at(request));
            return;
        }
        Page refusal = refusalOfPort(request, null);
        if (refusal != null) {
            respond.accept(refusal);
        } else {
            site.sources().accept(request, guard, respond);
        }
    }

    @Override
    public Page at(Request request) {
        List<String> path = request.path();
        HttpGuard.Refusal foreign = guard.checkSite(request.headers(), !request.isApi());
        if (request.isProbe()) {
            // Probes answer everyone. They hide their details from other web sites, and if needed from other machines.
            boolean isTrusted =
                    (request.peer().isLoopbackAddress() || !site.monitors().isSecured())
                            && site.tokens().refusal(request, site.monitors()) == null;
            Probes probes = new Probes(site, foreign == null && isTrusted);
            return path.contains("health") ? probes.health() : probes.ready();
        }
        Page ofPort = refusalOfPort(request, foreign);
        if (ofPort != null) {
            return ofPort;
        }
        Page ofToken = site.tokens().refusal(request, site.monitors());
        if (ofToken != null) {
            return ofToken;
        }
        // A broker with ACLs would take a token for the wrong password of a user.
        return page(site.tokens().protect(site.monitors()) ? request.withoutLogin() : request);
    }

    private Page page(Request request) {
        List<String> path = request.path();
        WebConsole web = site.webConsole();
        if (web != null && request.isOfWebConsole()) {
            return web.at(request);
        }
        boolean isNamed = path.size() > 1 && path.get(0).equals(APPLICATIONS);
        List<ApplicationPages> owners = isNamed ? named(path.get(1)) : owners(path);
        if (owners.size() != 1) {
            Page refusal = refusal(request, site.monitors(), site.permission());
            return refusal != null ? refusal : ofSite(request, owners);
        }
        ApplicationPages owner = owners.get(0);
        // A console may have been opened to the network only for probes and metrics.
        boolean isLocalOnly = site.isConsole() && !owner.readers().isSecured();
        if (isLocalOnly && !HttpGuard.isLocal(request.headers(), request.peer())) {
            return Page.error(
                    Page.FORBIDDEN,
                    "Without logins, the console shows applications only on its own machine, at localhost. Use serve --http or StateServer");
        }
        // An application may have turned off the logins of its broker.
        Page refusal = site.monitors().requiresLogin() && site.tokens().protect(owner.readers())
                ? site.tokens().refusal(request, owner.readers())
                : refusal(request, owner.readers(), "READ on the application's group");
        return refusal != null ? refusal : owner.page(path.subList(isNamed ? 2 : 0, path.size()), request);
    }

    private @Nullable Page refusalOfPort(Request request, HttpGuard.@Nullable Refusal foreign) {
        if (foreign != null) {
            return Page.error(foreign.status(), foreign.message() + ".");
        }
        return requiredTls != null && !request.isTls() ? Page.error(Page.FORBIDDEN, "This page requires https") : null;
    }

    private static @Nullable Page refusal(Request request, HttpUsers users, String permission) {
        HttpGuard.Refusal refusal =
                HttpGuard.checkLogin(users, permission, request.headers(), request.peer(), request.isTls());
        return refusal == null ? null : Page.refusal(request, refusal.status(), refusal.message());
    }

    private List<ApplicationPages> named(String name) {
        return site.applications().stream()
                .filter(application -> application.name().equals(name))
                .toList();
    }

    /** Returns the applications that a path without the name of an application may mean. */
    private List<ApplicationPages> owners(List<String> path) {
        List<ApplicationPages> all = site.applications();
        String first = path.isEmpty() ? "" : path.get(0);
        if (first.equals("metrics") || first.equals(APPLICATIONS)) {
            return List.of();
        }
        if (first.equals("stores") && path.size() > 1 && all.size() > 1) {
            return all.stream().filter(each -> each.hasStore(path.get(1))).toList();
        }
        boolean isOfApplications = first.equals("stores") || first.equals("topology");
        return isOfApplications || (all.size() == 1 && !site.isConsole()) ? all : List.of();
    }

    private Page ofSite(Request request, List<ApplicationPages> owners) {
        String path = request.uri().getRawPath();
        if (!owners.isEmpty()) {
            return Page.error(
                    Page.BAD_REQUEST, "Several applications have " + path + ". Use one of " + addresses(owners, path));
        }
        if (request.isApi() && site.isConsole()) {
            return Page.error(
                    Page.UNAVAILABLE,
                    "The API requires a broker that has started, and splashdam-console on its class path.");
        }
        return switch (path) {
            case "/" -> Page.of("text/plain", "splashdam: " + String.join(" ", ADDRESSES) + "\n");
            case "/metrics" -> Page.of("text/plain; version=0.0.4", site.metrics());
            case "/applications" ->
                Page.json(Page.OK, new JsonObject().with(APPLICATIONS, addresses(site.applications(), "")));
            default -> Page.error(Page.NOT_FOUND, "There is no resource at " + path + ". Try one of " + ADDRESSES);
        };
    }

    private static List<String> addresses(List<ApplicationPages> applications, String path) {
        return applications.stream()
                .map(application -> "/applications/" + application.name() + path)
                .toList();
    }
}
