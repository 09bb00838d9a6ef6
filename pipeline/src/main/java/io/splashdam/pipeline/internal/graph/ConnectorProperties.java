package io.splashdam.pipeline.internal.graph;

import io.splashdam.broker.config.setting.ConfigProviders;
import io.splashdam.broker.config.setting.NumericSetting;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of one connector. Each reading method removes its setting, so that {@link #checkAllRead} finds settings
 * that nothing has read. Used by one thread.
 */
public final class ConnectorProperties {
    private static final Logger log = LoggerFactory.getLogger(ConnectorProperties.class);

    private final String prefix;
    private final Set<String> givenKeys;
    private final Map<String, String> unread;
    private final TreeSet<String> known = new TreeSet<>();

    /**
     * Creates the settings of a connector.
     *
     * @param prefix precedes the setting's name in error messages, such as {@code source.orders.}
     */
    public ConnectorProperties(String prefix, Map<String, String> given) {
        this.prefix = prefix;
        this.givenKeys = Set.copyOf(given.keySet());
        this.unread = new LinkedHashMap<>(given);
    }

    @Nullable
    public String optional(String key) {
        known.add(key);
        String value = unread.remove(key);
        return value == null ? null : resolved(key, value);
    }

    public String text(String key, String byDefault) {
        String value = optional(key);
        return value == null ? byDefault : value;
    }

    public String required(String key) {
        String value = optional(key);
        if (value == null || value.isEmpty()) {
            throw new IllegalArgumentException(prefix + key + " is missing");
        }
        return value;
    }

    public List<String> list(String key) {
        return Arrays.stream(text(key, "").split(",", -1))
                .map(String::trim)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    public boolean flag(String key) {
        return flag(key, false);
    }

    public boolean flag(String key, boolean byDefault) {
        String value = text(key, Boolean.toString(byDefault)).toLowerCase(Locale.ROOT);
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(prefix + key + "=" + value + ": expected true or false");
        }
        return value.equals("true");
    }

    public int number(String key, int byDefault) {
        return NumericSetting.int32(prefix + key, optional(key), byDefault);
    }

    public long bytes(String key, long byDefault) {
        return NumericSetting.bytes(prefix + key, optional(key), byDefault);
    }

    /** Logs a warning if a setting is given although the condition for its effect is not met. */
    public void warnUnless(boolean isMet, String key, String condition) {
        if (!isMet && givenKeys.contains(key)) {
            log.warn("{}{} has no effect; it requires {}", prefix, key, condition);
        }
    }

    /** Returns all settings whose name begins with {@code start}, without that prefix. */
    public Map<String, String> withPrefix(String start) {
        known.add(start + "…");
        Map<String, String> found = new LinkedHashMap<>();
        unread.forEach((key, value) -> {
            if (key.startsWith(start)) {
                found.put(key.substring(start.length()), resolved(key, value));
            }
        });
        unread.keySet().removeIf(key -> key.startsWith(start));
        return found;
    }

    /** Replaces placeholders such as {@code ${env:DB_PASSWORD}}, so that secrets need not be written into the file. */
    private String resolved(String key, String value) {
        try {
            return new ConfigProviders(System.getenv()).resolve(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(prefix + key + ": " + e.getMessage(), e);
        }
    }

    /**
     * Checks that every setting was read.
     *
     * @throws IllegalArgumentException if an unknown setting is left
     */
    void checkAllRead() {
        if (!unread.isEmpty()) {
            throw new IllegalArgumentException(
                    prefix + unread.keySet().iterator().next() + " is not a known setting; expected one of "
                            + String.join(", ", known));
        }
    }
}
