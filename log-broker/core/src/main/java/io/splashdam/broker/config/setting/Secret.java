package io.splashdam.broker.config.setting;

import io.splashdam.broker.failure.ShownAddress;
import java.util.Locale;

/** Holds a password or a private key, so that it cannot be printed by accident. */
public record Secret(String value) {
    public static final String HIDDEN = "[hidden]";

    /** Returns the value of any setting as it may be printed: {@code [hidden]} if the key suggests a secret, and a URL without its secrets. */
    public static String shown(String key, String value) {
        String name = key.toLowerCase(Locale.ROOT);
        // The value of a misspelled or unsupported security setting may be a secret too.
        boolean isSecret = name.matches("(.*\\.)?(ssl|sasl)\\..*")
                || name.contains("pass")
                || name.contains("secret")
                || name.contains("jaas")
                || name.endsWith("user.info")
                || name.endsWith(".token")
                || name.endsWith(".key");
        return isSecret ? HIDDEN : shownUrl(value);
    }

    /** Returns a URL without its secrets, and any other value as it is. */
    public static String shownUrl(String value) {
        return value.contains("://") ? ShownAddress.withoutSecrets(value) : value;
    }

    @Override
    public String toString() {
        return HIDDEN;
    }
}
