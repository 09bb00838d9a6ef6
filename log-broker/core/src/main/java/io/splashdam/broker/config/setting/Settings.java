package io.splashdam.broker.config.setting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Validated values of settings, by name, in Kafka's notation. Values can be set at several levels, for example at
 * runtime and at the start of the broker. The first level that contains a value takes precedence. If there is none, the
 * default of the setting applies. Immutable.
 */
public final class Settings {
    /** The values that are set at one level, in canonical form. */
    record Layer(ConfigSource source, Map<String, String> given) {
        Layer {
            given = Map.copyOf(given);
        }
    }

    /** A value that is set at some level, with the name under which it is set. */
    public record Given(Setting setting, String value, ConfigSource source) {}

    private final List<Layer> layers;

    /**
     * Creates settings with the values from the start of a broker.
     *
     * @param given the explicitly set values, in canonical form
     */
    public Settings(Map<String, String> given) {
        this(List.of(new Layer(ConfigSource.STATIC_BROKER, given)));
    }

    private Settings(List<Layer> layers) {
        this.layers = layers;
    }

    /**
     * Returns a copy with dynamic settings, which take precedence over the values from the start of the broker.
     *
     * @param toAll the dynamic settings of all brokers
     * @param toThis the dynamic settings of this broker, which take precedence over those of all brokers
     */
    public Settings withDynamicSettings(Map<String, String> toAll, Map<String, String> toThis) {
        return new Settings(List.of(
                new Layer(ConfigSource.DYNAMIC_BROKER, toThis),
                new Layer(ConfigSource.DYNAMIC_DEFAULT_BROKER, toAll),
                layers.getLast()));
    }

    /** Returns the names that are set at any level, in alphabetical order. */
    public Set<String> givenKeys() {
        Set<String> keys = new TreeSet<>();
        for (Layer layer : layers) {
            keys.addAll(layer.given().keySet());
        }
        return keys;
    }

    public boolean isGiven(Setting setting) {
        return source(setting) != ConfigSource.DEFAULT;
    }

    public ConfigSource source(Setting setting) {
        Given first = first(List.of(setting));
        return first == null ? ConfigSource.DEFAULT : first.source();
    }

    /**
     * Returns the value with the highest precedence among several names, or null if none is set. The level is compared
     * first, then the order of the names.
     */
    @Nullable
    public Given first(List<Setting> names) {
        List<Given> all = all(names);
        return all.isEmpty() ? null : all.get(0);
    }

    /** Returns all values that are set under these names, in order of precedence. */
    public List<Given> all(List<Setting> names) {
        List<Given> all = new ArrayList<>();
        for (Layer layer : layers) {
            for (Setting name : names) {
                String value = layer.given().get(name.name());
                if (value != null) {
                    all.add(new Given(name, value, layer.source()));
                }
            }
        }
        return all;
    }

    /** Returns the value, or null if it is not set and there is no default. */
    @Nullable
    public String text(Setting setting) {
        for (Layer layer : layers) {
            String text = layer.given().get(setting.name());
            if (text != null) {
                return text;
            }
        }
        return setting.defaultText();
    }

    public String required(Setting setting) {
        String text = text(setting);
        if (text == null) {
            throw new IllegalStateException("Expected a default of " + setting.name() + ", but it has none");
        }
        return text;
    }

    public int int32(Setting setting) {
        return Integer.parseInt(required(setting));
    }

    public long int64(Setting setting) {
        return Long.parseLong(required(setting));
    }

    public double real(Setting setting) {
        return Double.parseDouble(required(setting));
    }

    public boolean bool(Setting setting) {
        return Boolean.parseBoolean(required(setting));
    }

    public List<String> list(Setting setting) {
        return elements(required(setting));
    }

    public static List<String> elements(String canonicalList) {
        List<String> elements = new ArrayList<>();
        for (String element : canonicalList.split(",", -1)) {
            if (!element.isEmpty()) {
                elements.add(element);
            }
        }
        return List.copyOf(elements);
    }
}
