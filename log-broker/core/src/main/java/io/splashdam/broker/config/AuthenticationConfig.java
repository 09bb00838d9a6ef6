package io.splashdam.broker.config;

import io.splashdam.broker.config.security.AuthenticationSettings;
import io.splashdam.broker.config.security.KeyStoreConfig;
import io.splashdam.broker.config.security.ListenerScope;
import io.splashdam.broker.config.security.ListenerSecurity;
import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.broker.config.security.SaslConfig;
import io.splashdam.broker.config.security.SecurityProtocol;
import io.splashdam.broker.config.security.TlsConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says how each listener of a node is protected, and how the node logs in to others. Immutable. */
public final class AuthenticationConfig {
    private final Settings settings;
    private final @Nullable ClusterConfig cluster;
    private final Map<String, SecurityProtocol> protocols = new LinkedHashMap<>();
    private final Map<String, Endpoint> opened = new LinkedHashMap<>();

    AuthenticationConfig(
            Settings settings, Map<String, String> foreign, Listeners listeners, @Nullable ClusterConfig cluster) {
        this.settings = settings;
        this.cluster = cluster;
        for (ListenerConfig listener : listeners.clients()) {
            opened.put(listener.name(), listener.bind());
            add(listener.name(), Listeners.protocolOf(listener.name(), foreign));
        }
        if (cluster != null) {
            String name = cluster.controllerListenerName();
            add(name, Listeners.protocolOf(name, foreign));
            ListenerConfig own = cluster.controllerListener();
            if (own != null) {
                opened.put(name, own.bind());
            }
        }
    }

    private void add(String listener, @Nullable SecurityProtocol given) {

        if (given == null && !isRequired() && isEnabled()) {
            throw new ConfigException(
                    Roles.LISTENER_NAMES,
                    listener,
                    "everyone who can use this listener controls the cluster; set its protocol in listener.security.protocol.map");
        }
        protocols.put(
                listener,
                isRequired() && given != SecurityProtocol.SSL
                        ? SecurityProtocol.SASL_SSL
                        : Objects.requireNonNullElse(given, SecurityProtocol.PLAINTEXT));
    }

    /** Evaluates all settings that are in use. Does not read key stores. */
    void check() {
        opened.values().forEach(this::listener);
        if (cluster == null) {
            return;
        }
        tls(cluster.controllerListenerName());
        checkLogin(cluster.controllerListenerName());
        if (cluster.isBroker()) {
            checkLogin(cluster.interBrokerListener());
        }
    }

    private void checkLogin(String listener) {
        NodeLogin login = login(listener);
        if (login == null || !opened.containsKey(listener)) {
            return;
        }
        if (isController(listener) && !login.mechanism().equals(SaslConfig.PLAIN)) {
            throw scope(listener)
                    .invalid(
                            AuthenticationSettings.CONTROLLER_MECHANISM,
                            "controllers must log in to each other before they can read the SCRAM users; use PLAIN, or an SSL listener with client certificates");
        }
        if (!scope(listener).list(AuthenticationSettings.MECHANISMS).contains(login.mechanism())) {
            throw scope(listener)
                    .invalid(
                            AuthenticationSettings.MECHANISMS,
                            "nodes log in to the listener " + listener + " with " + login.mechanism() + "; add it");
        }
    }

    /** Returns warnings about settings that suggest a protection that does not exist. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(unusedSettings());
        for (String listener : opened.keySet()) {
            if (protocol(listener) == SecurityProtocol.SASL_SSL
                    && !settings.required(AuthenticationSettings.CLIENT_AUTH).equals("none")) {
                Setting own = scope(listener).prefixed(AuthenticationSettings.CLIENT_AUTH);
                if (!settings.isGiven(own)) {
                    warnings.add("ssl.client.auth does not apply to SASL_SSL, so the listener " + listener
                            + " asks for no certificate; set " + own.name());
                }
            }
        }
        return warnings;
    }

    private List<String> unusedSettings() {
        List<String> unused = new ArrayList<>();
        for (String key : settings.givenKeys()) {
            if (key.startsWith(AuthenticationSettings.LISTENER_PREFIX)
                    ? AuthenticationSettings.prefixed(key) != null
                            && protocols.getOrDefault(
                                            AuthenticationSettings.listenerOf(key), SecurityProtocol.PLAINTEXT)
                                    == SecurityProtocol.PLAINTEXT
                    : !isEnabled() && (key.startsWith("ssl.") || key.startsWith("sasl."))) {
                unused.add(key);
            }
        }
        return unused.isEmpty()
                ? List.of()
                : List.of("these settings belong to no listener with TLS or SASL, and protect nothing: "
                        + String.join(", ", unused));
    }

    /**
     * Checks that dynamic settings only change the stores of this broker's listeners with TLS.
     *
     * @throws ConfigException if they do not
     */
    public void checkDynamic(Set<String> keys, boolean isForAllBrokers) {
        for (String key : keys) {
            if (AuthenticationSettings.isDynamic(key)
                    && (isForAllBrokers || !tlsListeners().contains(AuthenticationSettings.listenerOf(key)))) {
                throw new ConfigException(
                        key,
                        Secret.HIDDEN,
                        "can only be changed for one broker, and for one of its client listeners with TLS: "
                                + tlsListeners());
            }
        }
    }

    /** Returns whether any listener uses TLS or SASL. */
    public boolean isEnabled() {
        return Collections.frequency(protocols.values(), SecurityProtocol.PLAINTEXT) < protocols.size();
    }

    /** Returns {@code security.required}. */
    public boolean isRequired() {
        return settings.bool(AuthenticationSettings.REQUIRED);
    }

    /** Returns whether {@code security.required} is set to either value. */
    public boolean hasExplicitRequirement() {
        return settings.isGiven(AuthenticationSettings.REQUIRED);
    }

    /** Returns the protocol of a listener. */
    public SecurityProtocol protocol(String listener) {
        return Objects.requireNonNull(protocols.get(configured(listener)));
    }

    /** A port that a program opens in addition is protected like the first listener. */
    private String configured(String listener) {
        return protocols.containsKey(listener)
                ? listener
                : protocols.keySet().iterator().next();
    }

    /** Returns the names of the listeners for clients that use TLS, in the order of the configuration. */
    public List<String> tlsListeners() {
        return opened.keySet().stream()
                .filter(name -> !isController(name) && protocol(name).hasTls())
                .toList();
    }

    /** Returns whether every client of a listener must prove its identity. */
    public boolean requiresLogin(String listener) {
        TlsConfig tls = tls(listener);
        return protocol(listener).hasSasl()
                || (tls != null && tls.clientCertificate() == TlsConfig.ClientCertificate.REQUIRED);
    }

    /** Returns the settings of the listener that binds to an endpoint, or null if its protocol is PLAINTEXT. */
    public @Nullable ListenerSecurity listener(Endpoint bind) {
        SecurityProtocol protocol = protocol(bind.name());
        return protocol == SecurityProtocol.PLAINTEXT
                ? null
                : ListenerSecurity.of(scope(bind.name()), protocol, bind.host());
    }

    /** Returns the TLS settings of a listener, or null if it does not use TLS. */
    public @Nullable TlsConfig tls(String listener) {
        return protocol(listener).hasTls()
                ? TlsConfig.of(scope(listener), protocol(listener), opened.containsKey(listener))
                : null;
    }

    /** Returns the credentials for the controller listener or inter-broker listener, or null if it does not use SASL. */
    public @Nullable NodeLogin login(String listener) {
        return protocol(listener).hasSasl()
                ? NodeLogin.of(
                        scope(listener),
                        isController(listener)
                                ? AuthenticationSettings.CONTROLLER_MECHANISM
                                : AuthenticationSettings.INTER_BROKER_MECHANISM)
                : null;
    }

    /** Returns the settings with which a Kafka client connects to a listener as this node. They contain secrets. */
    public Map<String, String> clientSettings(String listener) {
        Map<String, String> client =
                new HashMap<>(Map.of("security.protocol", protocol(listener).name()));
        ListenerScope scope = scope(listener);
        if (protocol(listener).hasTls()) {
            client.putAll(stores(listener));
            // Unlike this broker, Kafka's client does not infer the type of a store that is given as text.
            Stream.of("ssl.keystore.", "ssl.truststore.")
                    .filter(store -> client.containsKey(store + "key") || client.containsKey(store + "certificates"))
                    .forEach(store -> client.put(store + "type", KeyStoreConfig.PEM));
            client.put(
                    AuthenticationSettings.ENDPOINT_IDENTIFICATION.name(),
                    scope.text(AuthenticationSettings.ENDPOINT_IDENTIFICATION));
        }
        NodeLogin login = login(listener);
        if (login != null) {
            client.put("sasl.mechanism", login.mechanism());
            client.put(AuthenticationSettings.JAAS.name(), login.jaasEntry());
        }
        return client;
    }

    /** Returns the settings of a listener's key store and trust store without their prefix. They contain secrets. */
    public Map<String, String> stores(String listener) {
        ListenerScope scope = scope(listener);
        return AuthenticationSettings.all().stream()
                .filter(setting ->
                        AuthenticationSettings.isDynamic(scope.prefixed(setting).name())
                                && !scope.text(setting).isEmpty())
                .collect(Collectors.toMap(Setting::name, scope::text));
    }

    /** Returns {@code ssl.reload.interval.ms}. */
    public int reloadIntervalMs() {
        return settings.int32(AuthenticationSettings.RELOAD_INTERVAL_MS);
    }

    private boolean isController(String listener) {
        return cluster != null && cluster.controllerListenerName().equals(listener);
    }

    private ListenerScope scope(String listener) {
        return new ListenerScope(settings, configured(listener), "");
    }
}
