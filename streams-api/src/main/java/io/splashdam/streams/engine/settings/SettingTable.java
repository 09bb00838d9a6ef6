package io.splashdam.streams.engine.settings;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidList;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.jspecify.annotations.Nullable;

/** Holds the definitions that the constructor of a subclass adds. Immutable afterwards. */
abstract class SettingTable {
    /** Defines a setting. */
    record Definition(ConfigDef.ConfigKey key, Scope scope) {}

    /** Completes a definition. */
    interface Unfinished {
        /** @param description whole sentences in Markdown, for docs/reference/streams-settings.md */
        void means(String description);
    }

    private final Map<String, Definition> definitions = new LinkedHashMap<>();
    private Scope scope = Scope.TOPOLOGY;

    /** Returns the definitions by their names. */
    final Map<String, Definition> definitions() {
        return Collections.unmodifiableMap(definitions);
    }

    /** Sets the scope of the following definitions. */
    final void in(Scope scope) {
        this.scope = scope;
    }

    final Unfinished define(String name, Type type, @Nullable Object defaultValue) {
        return define(name, type, defaultValue, null);
    }

    final Unfinished define(String name, Type type, @Nullable Object defaultValue, @Nullable Validator validator) {
        return description -> {
            ConfigDef one = new ConfigDef()
                    .define(name, type, defaultValue, validator, ConfigDef.Importance.MEDIUM, description);
            definitions.put(
                    name, new Definition(Objects.requireNonNull(one.configKeys().get(name)), scope));
        };
    }

    static Validator anyCase(String... values) {
        return ConfigDef.CaseInsensitiveValidString.in(values);
    }

    static Validator list(boolean mayBeEmpty) {
        try {
            return ValidList.anyNonDuplicateValues(mayBeEmpty, false);
        } catch (NoSuchMethodError e) {
            // Quarkus 3.33 chooses kafka-clients 4.1, which does not check lists.
            return (name, value) -> {};
        }
    }
}
