package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.config.setting.Setting;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Says where a key store or trust store is. It is either a file or PEM text.
 *
 * @param key the setting that names the store, for messages
 * @param type JKS, PKCS12 or PEM
 * @param location the file, or empty if the store is given as text
 * @param password the password of the store; may be empty
 * @param keyPassword the password of its private keys; may be empty
 */
public record KeyStoreConfig(
        String key, String type, String location, Secret text, Secret password, Secret keyPassword) {
    /** The type of stores that consist of PEM blocks (RFC 7468). */
    public static final String PEM = "PEM";

    static @Nullable KeyStoreConfig ofKeys(ListenerScope scope) {
        return of(
                scope,
                AuthenticationSettings.KEYSTORE_TYPE,
                AuthenticationSettings.KEYSTORE_LOCATION,
                AuthenticationSettings.KEYSTORE_PASSWORD,
                List.of(AuthenticationSettings.KEYSTORE_KEY, AuthenticationSettings.KEYSTORE_CHAIN));
    }

    static @Nullable KeyStoreConfig ofTrusted(ListenerScope scope) {
        return of(
                scope,
                AuthenticationSettings.TRUSTSTORE_TYPE,
                AuthenticationSettings.TRUSTSTORE_LOCATION,
                AuthenticationSettings.TRUSTSTORE_PASSWORD,
                List.of(AuthenticationSettings.TRUSTSTORE_CERTIFICATES));
    }

    private static @Nullable KeyStoreConfig of(
            ListenerScope scope, Setting type, Setting location, Setting password, List<Setting> texts) {
        String file = scope.text(location);
        String text = texts.stream()
                .map(scope::text)
                .collect(Collectors.joining("\n"))
                .strip();
        if (file.isEmpty() && text.isEmpty()) {
            return null;
        }
        if (!file.isEmpty() && !text.isEmpty()) {
            throw scope.invalid(location, texts.get(0).name() + " is set too; remove one of them");
        }
        String format = file.isEmpty() ? PEM : scope.text(type).toUpperCase(Locale.ROOT);
        if (!List.of("JKS", "PKCS12", PEM).contains(format)) {
            throw scope.invalid(type, "expected JKS, PKCS12 or PEM");
        }
        String keyPassword = scope.text(AuthenticationSettings.KEY_PASSWORD);
        return new KeyStoreConfig(
                scope.effective(file.isEmpty() ? texts.get(0) : location).name(),
                format,
                file,
                new Secret(text),
                new Secret(scope.text(password)),
                new Secret(keyPassword.isEmpty() ? scope.text(password) : keyPassword));
    }

    /** Returns an exception that names this store. */
    public ConfigException invalid(String remedy) {
        return new ConfigException(key, location.isEmpty() ? Secret.HIDDEN : location, remedy);
    }
}
