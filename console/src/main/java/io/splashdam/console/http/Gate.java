package io.splashdam.console.http;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.IpLiteral;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.console.Site;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Refuses the requests of other web sites, and finds out who has sent the others. Thread-safe. */
public final class Gate {
    /** Required for POST. A page of another site cannot set it without asking first, which this server never permits. */
    static final String HEADER = "X-Requested-By";

    private static final Pattern PORT_AND_BRACKETS = Pattern.compile("^\\[|]?:\\d*$|]$");
    private static final List<String> PROXY_HEADERS = List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

    private final Site site;
    private final @Nullable Broker broker;
    private final AuditLog audit;
    private final Authorizer authorizer;
    private final Set<String> hostNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /** Without a broker, those who may read the metrics of the site may see everything. */
    public Gate(Site site, @Nullable Broker broker) {
        this.site = site;
        this.broker = broker;
        BrokerConfig config = broker == null ? BrokerConfig.of(Map.of()) : broker.config();
        audit = broker == null ? new AuditLog(InstantSource.system()) : broker.audit();
        authorizer = broker == null ? new Authorizer(config.authorizer(), () -> null, audit) : broker.authorizer();
        hostNames.add("localhost");
        hostNames.addAll(config.console().hostNames());
        config.network()
                .listeners()
                .forEach(each -> hostNames.addAll(
                        List.of(each.bind().host(), each.advertised().host())));
        Optional.ofNullable(config.console().listen()).ifPresent(own -> hostNames.add(own.host()));
        hostNames.remove("");
    }

    /** Returns the user of a request, or throws a {@link Refusal}. May block while a password is checked. */
    public User admit(Request request) {
        String host = PORT_AND_BRACKETS.matcher(header(request, "Host")).replaceAll("");
        InetAddress literal = IpLiteral.parse(host);
        // A web site can let its own name resolve to this machine (DNS rebinding). The browser then sends that name.
        if (literal == null && !hostNames.contains(host)) {
            throw Refusal.forbidden("The console is not known as '" + host
                    + "'; use its IP address, or add this name to console.host.names.");
        }
        if (request.isApi() && header(request, "Sec-Fetch-Site").endsWith("-site")) {
            throw Refusal.forbidden("Requests of other web sites are refused.");
        }
        if (request.body() != null && header(request, HEADER).isEmpty()) {
            throw Refusal.forbidden("A POST request requires the header " + HEADER + ", with any value.");
        }
        boolean isPrivate = request.isTls() || request.peer().isLoopbackAddress();
        if (!isPrivate && broker != null && broker.authentication().hasTls()) {
            throw Refusal.forbidden("The broker uses TLS, so other machines must open its console with https://.");
        }
        boolean isLocal = request.peer().isLoopbackAddress()
                && (literal == null
                        ? host.equalsIgnoreCase("localhost")
                        : literal.isLoopbackAddress() || literal.isAnyLocalAddress())
                && PROXY_HEADERS.stream().allMatch(name -> header(request, name).isEmpty());
        return new User(logIn(request), audit, isLocal, isPrivate);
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
                new HttpGuard(users, site.permission(), null).check(request.headers(), request.peer(), request.isTls());
        if (refusal != null) {
            throw new Refusal(refusal.status(), refusal.message() + ".");
        }
        return Objects.requireNonNull(known.get());
    }

    private static String header(Request request, String name) {
        return Objects.requireNonNullElse(request.headers().apply(name), "");
    }
}
