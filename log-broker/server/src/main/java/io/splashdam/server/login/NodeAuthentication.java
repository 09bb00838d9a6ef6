package io.splashdam.server.login;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authentication;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.AuthenticationConfig;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.security.ListenerSecurity;
import io.splashdam.broker.config.security.OAuthConfig;
import io.splashdam.broker.config.security.SaslConfig;
import io.splashdam.broker.config.security.SecurityProtocol;
import io.splashdam.broker.config.security.TlsConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.server.net.FrameHandler;
import io.splashdam.server.sasl.BearerTokens;
import io.splashdam.server.sasl.PlainExchange;
import io.splashdam.server.sasl.ScramExchange;
import io.splashdam.server.sasl.ServerExchange;
import io.splashdam.server.sasl.Users;
import io.splashdam.server.sasl.Verifiers;
import io.splashdam.server.tls.ReloadingTls;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Owns the certificates, the users and the threads that the listeners of a broker or controller share. Thread-safe. */
public final class NodeAuthentication implements Authentication {
    private static final double MS_PER_DAY = 86_400_000;

    private final DynamicBrokerConfig config;
    private final AuditLog audit;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, ReloadingTls> tlsByListener = new ConcurrentHashMap<>();
    private final Map<String, LoginAudit> auditByListener = new ConcurrentHashMap<>();
    private final List<LoginGate> gates = new CopyOnWriteArrayList<>();
    private final ExecutorService verifierThreads;
    private final Verifiers verifiers;
    private final Users users;

    /** Has two threads, so that a slow issuer of tokens does not delay new certificates. */
    private final ScheduledExecutorService background = new ScheduledThreadPoolExecutor(
            2, new DefaultThreadFactory("splashdam-keys", true), new ThreadPoolExecutor.DiscardPolicy());

    /** Provides the implementation to the broker. */
    public static final class Provider implements Authentication.Factory {
        @Override
        public Authentication open(DynamicBrokerConfig config, AuditLog audit, InstantSource clock) {
            return new NodeAuthentication(config, audit, clock);
        }
    }

    /** Creates the object. Key stores are read when their listener is first used. */
    public NodeAuthentication(DynamicBrokerConfig config, AuditLog audit, InstantSource clock) {
        this.config = config;
        this.audit = audit;
        this.clock = clock;
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 4);
        verifierThreads = Executors.newFixedThreadPool(threads, new DefaultThreadFactory("splashdam-login", true));
        verifiers = new Verifiers(verifierThreads);
        users = new Users(verifiers, random);
        if (settings().isEnabled()) {
            int intervalMs = settings().reloadIntervalMs();
            var _ = background.scheduleWithFixedDelay(this::reload, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
            config.addListener(changed -> background.execute(this::reload));
            config.addCheck(this::check);
        }
    }

    /**
     * Returns the handler of a listener, which calls {@code apis} for the clients that its protocol admits.
     *
     * @throws IOException if a key store or the keys of the issuer of tokens cannot be used
     */
    public FrameHandler protect(Endpoint bind, FrameHandler apis) throws IOException {
        try {
            ListenerSecurity security = config.initial().authentication().listener(bind);
            if (security == null) {
                return apis;
            }
            LoginAudit logins = auditByListener.computeIfAbsent(security.name(), name -> new LoginAudit(name, audit));
            SaslConfig sasl = security.sasl();
            var gate = new LoginGate(
                    security,
                    tls(security.name()),
                    sasl == null ? null : new SaslSession.Context(sasl, exchanges(sasl), logins, clock),
                    logins,
                    apis);
            gates.add(gate);
            return gate;
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private BiFunction<String, InetAddress, ServerExchange> exchanges(SaslConfig sasl) {
        OAuthConfig oauth = sasl.oauth();
        BearerTokens tokens = oauth == null ? null : new BearerTokens(oauth, verifiers, background, clock);
        return (mechanism, from) -> switch (mechanism) {
            case SaslConfig.PLAIN -> new PlainExchange(users, from, sasl.fixedUsers());
            case SaslConfig.OAUTHBEARER ->
                message -> Objects.requireNonNull(tokens).evaluate(from, message);
            default -> new ScramExchange(mechanism, users, random);
        };
    }

    /**
     * Returns how this node connects to the controller listener or inter-broker listener of others.
     *
     * @throws IOException if a key store cannot be used
     */
    public ClientSecurity client(String listener) throws IOException {
        try {
            return settings().protocol(listener) == SecurityProtocol.PLAINTEXT
                    ? ClientSecurity.PLAINTEXT
                    : new ClientSecurity(tls(listener), settings().login(listener));
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private @Nullable ReloadingTls tls(String listener) {
        return settings().protocol(listener).hasTls() ? tlsByListener.computeIfAbsent(listener, this::load) : null;
    }

    /**
     * A dynamic setting can only be corrected while the broker runs, so the static one replaces it if it is unusable. The key
     * store is replaced first, because the static trust store may contain an authority that has been removed since.
     */
    private ReloadingTls load(String listener) {
        TlsConfig initial = tlsOf(config.initial(), listener);
        for (boolean hasCurrentKeys : List.of(true, false)) {
            try {
                TlsConfig current = tlsOf(config.current(), listener);
                return new ReloadingTls(listener, hasCurrentKeys ? current : current.withKeysOf(initial), clock);
            } catch (ConfigException e) {
                // The next reload reports it.
            }
        }
        return new ReloadingTls(listener, initial, clock);
    }

    private void reload() {
        tlsByListener.forEach((listener, tls) -> tls.reload(() -> tlsOf(config.current(), listener)));
    }

    private void check(BrokerConfig requested) {
        tlsByListener.forEach((listener, tls) -> {
            if (!requested.authentication().stores(listener).equals(settings().stores(listener))) {
                tls.check(tlsOf(requested, listener));
            }
        });
    }

    private static TlsConfig tlsOf(BrokerConfig config, String listener) {
        return Objects.requireNonNull(config.authentication().tls(listener));
    }

    private AuthenticationConfig settings() {
        return config.current().authentication();
    }

    @Override
    public void updateUsers(SecurityImage image) {
        if (users.update(image)) {
            gates.forEach(LoginGate::onUsersChanged);
        }
    }

    @Override
    public CompletableFuture<Boolean> verifyPassword(InetAddress from, String user, String password) {
        return users.verify(from, user, password, Map.of()).thenApply(ServerExchange.Accepted.class::isInstance);
    }

    @Override
    public boolean requiresLogin() {
        return config.initial().network().listeners().stream()
                .map(ListenerConfig::name)
                .anyMatch(config.initial().authentication()::requiresLogin);
    }

    @Override
    public boolean hasTls() {
        return !settings().tlsListeners().isEmpty();
    }

    @Override
    public @Nullable SSLEngine newServerEngine() {
        return hasTls()
                ? Objects.requireNonNull(tls(settings().tlsListeners().get(0)))
                        .current()
                        .serverEngine()
                : null;
    }

    @Override
    public void writeTo(MetricPage page) {
        auditByListener.values().forEach(logins -> logins.writeTo(page));
        tlsByListener.forEach((listener, tls) -> tls.current()
                .expiry()
                .ifPresent(expiry -> page.gauge(
                                "splashdam_certificate_days_left", "Days until the certificate of a listener expires.")
                        .add((expiry.toEpochMilli() - clock.millis()) / MS_PER_DAY, "listener", listener)));
    }

    @Override
    public void close() {
        background.shutdown();
        verifierThreads.shutdownNow();
    }
}
