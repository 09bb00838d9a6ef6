package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.Setting;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Holds the {@code ssl.*} settings of a listener. They also apply when this node connects to that listener of another node.
 *
 * @param keys the identity of this node; null only if it does not open the listener itself
 * @param trusted the trusted authorities, or null for those of the JVM
 * @param cipherSuites empty for the default
 * @param verifiesHost whether the certificate of another node must contain its host name
 */
public record TlsConfig(
        @Nullable KeyStoreConfig keys,
        @Nullable KeyStoreConfig trusted,
        ClientCertificate clientCertificate,
        List<String> protocols,
        List<String> cipherSuites,
        boolean verifiesHost,
        boolean allowsOtherSubject,
        boolean allowsOtherHosts) {
    /** Defines the values of {@code ssl.client.auth}. */
    public enum ClientCertificate {
        NONE,
        REQUESTED,
        REQUIRED
    }

    public static TlsConfig of(ListenerScope scope, SecurityProtocol protocol, boolean isOpened) {
        var config = new TlsConfig(
                KeyStoreConfig.ofKeys(scope),
                KeyStoreConfig.ofTrusted(scope),
                clientCertificate(scope, protocol),
                scope.list(AuthenticationSettings.PROTOCOLS),
                scope.list(AuthenticationSettings.CIPHER_SUITES),
                !scope.text(AuthenticationSettings.ENDPOINT_IDENTIFICATION).isEmpty(),
                scope.bool(AuthenticationSettings.ALLOW_DN_CHANGES),
                scope.bool(AuthenticationSettings.ALLOW_SAN_CHANGES));
        if (config.protocols.isEmpty()) {
            throw scope.invalid(AuthenticationSettings.PROTOCOLS, "expected TLSv1.2, TLSv1.3 or both");
        }
        if (isOpened && config.keys == null) {
            throw scope.invalid(
                    AuthenticationSettings.KEYSTORE_LOCATION,
                    "the listener " + scope.listener()
                            + " requires a certificate; set its file, or create one with splashdam secure");
        }
        if (isOpened && config.trusted == null && config.clientCertificate != ClientCertificate.NONE) {
            throw scope.invalid(
                    AuthenticationSettings.TRUSTSTORE_LOCATION,
                    "the listener " + scope.listener()
                            + " would accept client certificates of every public authority; set the file with your own");
        }
        return config;
    }

    /** Returns a copy with the key store of other settings. */
    public TlsConfig withKeysOf(TlsConfig other) {
        return new TlsConfig(
                other.keys,
                trusted,
                clientCertificate,
                protocols,
                cipherSuites,
                verifiesHost,
                allowsOtherSubject,
                allowsOtherHosts);
    }

    private static ClientCertificate clientCertificate(ListenerScope scope, SecurityProtocol protocol) {
        if (!protocol.hasSasl() && scope.bool(AuthenticationSettings.REQUIRED)) {
            return ClientCertificate.REQUIRED;
        }
        Setting setting = protocol.hasSasl()
                ? scope.prefixed(AuthenticationSettings.CLIENT_AUTH)
                : scope.effective(AuthenticationSettings.CLIENT_AUTH);
        return ClientCertificate.valueOf(scope.settings().required(setting).toUpperCase(Locale.ROOT));
    }
}
