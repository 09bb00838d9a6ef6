package io.splashdam.server.tls;

import io.splashdam.broker.config.security.KeyStoreConfig;
import io.splashdam.broker.config.security.TlsConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the current TLS contexts of a listener, and replaces them when its stores change. Unusable stores are reported, and
 * the previous ones stay in use. Open connections are not affected. Thread-safe.
 */
public final class ReloadingTls {
    private static final Logger log = LoggerFactory.getLogger(ReloadingTls.class);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    private final String listener;
    private final InstantSource clock;
    private volatile TlsContexts current;

    // Guarded by this object, because both a timer and a change of the settings cause reloads.
    private Stores loaded;
    private String lastProblem = "";
    private Instant nextExpiryWarning = Instant.MIN;

    /** The content is compared instead of the modification time, which copying and symbolic links may preserve. */
    private record Stores(
            TlsConfig config,
            @Nullable StoreContent keys,
            @Nullable StoreContent trusted) {
        static Stores read(TlsConfig config) {
            return new Stores(config, StoreContent.read(config.keys()), StoreContent.read(config.trusted()));
        }
    }

    /**
     * Reads the stores.
     *
     * @throws ConfigException if they cannot be used
     */
    public ReloadingTls(String listener, TlsConfig config, InstantSource clock) {
        this.listener = listener;
        this.clock = clock;
        loaded = Stores.read(config);
        current = build(loaded, List.of());
        logLoaded();
    }

    /** Returns the contexts for a new connection. Does not block. */
    public TlsContexts current() {
        return current;
    }

    /**
     * Checks other settings without applying them.
     *
     * @throws ConfigException if {@link #reload} would reject them
     */
    public void check(TlsConfig config) {
        build(Stores.read(config), current.identities());
    }

    /** Reads the stores again, and uses them if they have changed and are valid. */
    public synchronized void reload(Supplier<TlsConfig> config) {
        try {
            Stores stores = Stores.read(config.get());
            if (!stores.equals(loaded)) {
                // Changed settings were compared with the certificate that was in use when they were requested.
                current = build(stores, stores.config().equals(loaded.config()) ? current.identities() : List.of());
                loaded = stores;
                logLoaded();
            }
            lastProblem = "";
        } catch (RuntimeException e) {
            String problem = e instanceof ConfigException invalid ? invalid.getMessage() : FailureText.of(e);
            if (!problem.equals(lastProblem)) {
                log.warn(EventLine.of("certificate.rejected")
                        .with("listener", listener)
                        .with("reason", problem)
                        .toString());
            }
            lastProblem = problem;
        }
        current.expiry().ifPresent(this::warnIfExpiring);
    }

    private TlsContexts build(Stores stores, List<Identity> previous) {
        StoreContent keys = stores.keys();
        StoreContent trusted = stores.trusted();
        try {
            List<Identity> identities = List.of();
            if (keys != null) {
                identities = keys.identities(clock.instant());
                requireSameNames(stores.config(), keys.config(), previous, identities);
            }
            return new TlsContexts(stores.config(), identities, trusted == null ? List.of() : trusted.certificates());
        } catch (GeneralSecurityException | IOException e) {
            throw new ConfigException(
                    "listeners", listener, "TLS cannot be set up (" + FailureText.of(e) + "); check its key store");
        }
    }

    /** Clients rely on the host names, and the permissions of this node may depend on the subject (KIP-978). */
    private static void requireSameNames(
            TlsConfig config, KeyStoreConfig store, List<Identity> previous, List<Identity> next)
            throws GeneralSecurityException {
        Set<X500Principal> subjects = new HashSet<>();
        Set<String> hosts = new HashSet<>();
        for (Identity identity : next) {
            subjects.add(identity.certificate().getSubjectX500Principal());
            hosts.addAll(identity.hosts());
        }
        for (Identity identity : previous) {
            if (!config.allowsOtherSubject()
                    && !subjects.contains(identity.certificate().getSubjectX500Principal())) {
                throw store.invalid("the subject is no longer " + identity
                        + "; keep it, or restart with ssl.allow.dn.changes=true");
            }
            if (!config.allowsOtherHosts() && !hosts.containsAll(identity.hosts())) {
                throw store.invalid("the certificate lacks one of the hosts " + identity.hosts()
                        + "; keep them, or restart with ssl.allow.san.changes=true");
            }
        }
    }

    private void logLoaded() {
        for (Identity identity : current.identities()) {
            log.info(EventLine.of("certificate.loaded")
                    .with("listener", listener)
                    .with("subject", identity)
                    .with("expires", identity.expiry())
                    .with("provider", current.provider())
                    .toString());
        }
    }

    private void warnIfExpiring(Instant expiry) {
        Instant now = clock.instant();
        if (now.plus(EXPIRY_WARNING).isAfter(expiry) && now.isAfter(nextExpiryWarning)) {
            nextExpiryWarning = now.plus(Duration.ofDays(1));
            log.warn(EventLine.of("certificate.expiring")
                    .with("listener", listener)
                    .with("expires", expiry)
                    .toString());
        }
    }
}
