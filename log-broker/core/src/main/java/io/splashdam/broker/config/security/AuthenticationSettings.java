package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.ConfigType;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Unit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Defines the settings of TLS and SASL. Most can be set for one listener with the prefix {@code listener.name.NAME.}, and
 * those of SASL also for one mechanism with {@code listener.name.NAME.MECHANISM.}.
 */
public final class AuthenticationSettings {
    public static final String LISTENER_PREFIX = "listener.name.";

    private static final double NO_LIMIT = Double.MAX_VALUE;
    private static final List<Setting> ALL = new ArrayList<>();
    private static final Map<String, Setting> PER_LISTENER = new HashMap<>();
    private static final Set<String> STORES = new HashSet<>();

    public static final Setting REQUIRED = perNode(
            Setting.bool(
                    "security.required",
                    false,
                    "Whether every listener, whatever its name, uses SASL_SSL. An SSL listener requires client certificates instead. splashdam secure sets it."));
    static final Setting KEYSTORE_TYPE =
            store(text("ssl.keystore.type", "JKS", "The format of the key store: JKS, PKCS12 or PEM."));
    static final Setting KEYSTORE_LOCATION = store(text(
            "ssl.keystore.location",
            null,
            "The file with the private key and the certificate chain. It is read again when it changes."));
    static final Setting KEYSTORE_PASSWORD =
            store(secret("ssl.keystore.password", "The password of a JKS or PKCS12 key store."));
    static final Setting KEY_PASSWORD =
            store(secret("ssl.key.password", "The password of the private key. The default is that of the key store."));
    static final Setting KEYSTORE_KEY =
            store(secret("ssl.keystore.key", "The private key as PEM text (PKCS #8), instead of a file."));
    static final Setting KEYSTORE_CHAIN =
            store(secret("ssl.keystore.certificate.chain", "The certificate chain of ssl.keystore.key as PEM text."));
    static final Setting TRUSTSTORE_TYPE =
            store(text("ssl.truststore.type", "JKS", "The format of the trust store: JKS, PKCS12 or PEM."));
    static final Setting TRUSTSTORE_LOCATION = store(
            text(
                    "ssl.truststore.location",
                    null,
                    "The file with the authorities that sign the certificates of clients and other nodes. It is read again when it changes."));
    static final Setting TRUSTSTORE_PASSWORD =
            store(secret("ssl.truststore.password", "The password of a JKS or PKCS12 trust store."));
    static final Setting TRUSTSTORE_CERTIFICATES =
            store(secret("ssl.truststore.certificates", "The trusted certificates as PEM text, instead of a file."));
    public static final Setting CLIENT_AUTH = perListener(
            Setting.choice(
                    "ssl.client.auth",
                    "none",
                    List.of("none", "requested", "required"),
                    "Whether clients present a certificate. A SASL_SSL listener only uses the value with its own prefix (KIP-684)."));
    static final Setting PRINCIPAL_RULES = perListener(text(
            "ssl.principal.mapping.rules",
            "DEFAULT",
            "The rules that convert the subject of a client certificate to a user name (KIP-371)."));
    static final Setting PROTOCOLS = perListener(Setting.list(
            "ssl.enabled.protocols",
            "TLSv1.2,TLSv1.3",
            List.of("TLSv1.2", "TLSv1.3"),
            "The accepted versions of TLS."));
    static final Setting CIPHER_SUITES = perListener(
            Setting.list(
                    "ssl.cipher.suites",
                    "",
                    List.of(),
                    "The accepted cipher suites. The default is AES-GCM and ChaCha20 with forward secrecy. If it is set, the JDK encrypts instead of BoringSSL."));
    public static final Setting ENDPOINT_IDENTIFICATION = perListener(text(
            "ssl.endpoint.identification.algorithm",
            "https",
            "If it is empty, this node does not compare the certificates of other nodes with their host names."));
    static final Setting ALLOW_DN_CHANGES = perListener(Setting.bool(
            "ssl.allow.dn.changes", false, "Whether a running node accepts a new certificate with another subject."));
    static final Setting ALLOW_SAN_CHANGES = perListener(Setting.bool(
            "ssl.allow.san.changes",
            false,
            "Whether a running node accepts a new certificate that lacks a host name of the old one."));
    public static final Setting RELOAD_INTERVAL_MS = perNode(Setting.int32(
            "ssl.reload.interval.ms",
            Unit.MS,
            "10000",
            10,
            NO_LIMIT,
            "The interval at which key stores and trust stores are checked for changes."));
    public static final Setting MECHANISMS = perListener(Setting.list(
            "sasl.enabled.mechanisms",
            "SCRAM-SHA-256,SCRAM-SHA-512",
            List.of(),
            "The mechanisms for logins: SCRAM-SHA-256, SCRAM-SHA-512, PLAIN or OAUTHBEARER (Kafka: GSSAPI)."));
    public static final Setting JAAS = perListener(
            secret(
                    "sasl.jaas.config",
                    "A JAAS entry. This node logs in to others with its options username and password. Options of the form user_NAME define fixed users for PLAIN. Unlike in Kafka, it also applies without a prefix."));
    public static final Setting INTER_BROKER_MECHANISM = perNode(
            text(
                    "sasl.mechanism.inter.broker.protocol",
                    "PLAIN",
                    "The mechanism with which this node logs in to brokers: PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 (Kafka: GSSAPI)."));
    public static final Setting CONTROLLER_MECHANISM = perNode(
            text(
                    "sasl.mechanism.controller.protocol",
                    "PLAIN",
                    "The mechanism with which this node logs in to controllers. Controllers themselves must use PLAIN (Kafka: GSSAPI)."));
    static final Setting ALLOW_UNENCRYPTED = perListener(
            Setting.bool(
                    "sasl.allow.unencrypted",
                    false,
                    "Whether PLAIN, OAUTHBEARER and the download of signing keys may be used without TLS beyond the loopback interface."));
    static final Setting MAX_RECEIVE_BYTES = perListener(Setting.int32(
            "sasl.server.max.receive.size",
            Unit.BYTES,
            "524288",
            1024,
            NO_LIMIT,
            "The maximum size of a request before the login."));
    static final Setting MAX_REAUTH_MS = perListener(
            Setting.int64(
                    "connections.max.reauth.ms",
                    Unit.MS,
                    "0",
                    0,
                    NO_LIMIT,
                    "The time after which a SASL client must authenticate again (KIP-368). 0 means never, or when its token expires."));
    static final Setting FAILURE_DELAY_MS = perNode(Setting.int32(
            "connection.failed.authentication.delay.ms",
            Unit.MS,
            "100",
            0,
            NO_LIMIT,
            "The delay of the response to a failed login."));
    static final Setting LOGIN_TIMEOUT_MS = perListener(
            Setting.int32(
                    "connection.login.timeout.ms",
                    Unit.MS,
                    "600000",
                    1,
                    NO_LIMIT,
                    "The time that a new connection has for the TLS handshake and the login together. A Java consumer that polls without waiting needs about ten polls."));
    static final Setting MAX_PENDING_LOGINS = perListener(
            Setting.int32(
                    "max.pending.logins",
                    Unit.NONE,
                    "512",
                    1,
                    NO_LIMIT,
                    "The maximum number of connections of a listener that have not logged in yet. Above it, the address with the most such connections loses its oldest."));
    static final Setting JWKS_URL = perListener(text(
            "sasl.oauthbearer.jwks.endpoint.url",
            null,
            "The https or file URL of the keys that sign tokens. OAUTHBEARER requires it."));
    static final Setting JWKS_REFRESH_MS = perListener(Setting.int64(
            "sasl.oauthbearer.jwks.endpoint.refresh.ms",
            Unit.MS,
            "3600000",
            10,
            NO_LIMIT,
            "The interval at which the signing keys are read again."));
    static final Setting ISSUER = perListener(
            text("sasl.oauthbearer.expected.issuer", null, "The issuer of valid tokens. OAUTHBEARER requires it."));
    static final Setting AUDIENCE = perListener(Setting.list(
            "sasl.oauthbearer.expected.audience",
            "",
            List.of(),
            "The audiences of which a token must name one. OAUTHBEARER requires it."));
    static final Setting SUBJECT_CLAIM =
            perListener(text("sasl.oauthbearer.sub.claim.name", "sub", "The claim that contains the user name."));
    static final Setting CLOCK_SKEW_SECONDS = perListener(Setting.int32(
            "sasl.oauthbearer.clock.skew.seconds",
            Unit.NONE,
            "30",
            0,
            NO_LIMIT,
            "The tolerated difference between the clocks of this node and the issuer of tokens."));

    private AuthenticationSettings() {}

    public static List<Setting> all() {
        return ALL;
    }

    /** Returns the definition of a key with the prefix of a listener, or null if it is no such setting. */
    public static @Nullable Setting prefixed(String key) {
        Setting setting = key.startsWith(LISTENER_PREFIX) ? PER_LISTENER.get(withoutPrefix(key)) : null;
        return setting == null ? null : setting.named(key).withDefault(null);
    }

    /** Removes the listener from a key, and the mechanism if the setting can differ between mechanisms. */
    public static String withoutPrefix(String key) {
        return key.startsWith(LISTENER_PREFIX)
                ? key.replaceFirst(
                        "^listener\\.name\\.[a-z0-9_-]+\\.((plain|scram-sha-256|scram-sha-512|oauthbearer)\\."
                                + "(?=sasl\\.(jaas|oauthbearer|login|server\\.callback)\\.|connections\\.max\\.reauth))?",
                        "")
                : key;
    }

    /** Returns the listener in the prefix of a key, in upper case. */
    public static String listenerOf(String key) {
        return key.substring(LISTENER_PREFIX.length(), key.indexOf('.', LISTENER_PREFIX.length()))
                .toUpperCase(Locale.ROOT);
    }

    /** Returns whether the key describes the key store or trust store of one listener, which can change at runtime. */
    public static boolean isDynamic(String key) {
        return key.startsWith(LISTENER_PREFIX) && STORES.contains(withoutPrefix(key));
    }

    private static Setting text(String name, @Nullable String defaultText, String documentation) {
        return new Setting(name, ConfigType.STRING, Unit.NONE, defaultText, 0, 0, List.of(), documentation);
    }

    private static Setting secret(String name, String documentation) {
        return new Setting(name, ConfigType.PASSWORD, Unit.NONE, null, 0, 0, List.of(), documentation);
    }

    private static Setting store(Setting setting) {
        STORES.add(setting.name());
        return perListener(setting);
    }

    private static Setting perListener(Setting setting) {
        PER_LISTENER.put(setting.name(), setting);
        return perNode(setting);
    }

    private static Setting perNode(Setting setting) {
        ALL.add(setting);
        return setting;
    }
}
