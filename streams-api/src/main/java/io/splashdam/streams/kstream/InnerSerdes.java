package io.splashdam.streams.kstream;

import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Creates the inner serializers and deserializers of windowed keys from settings. */
final class InnerSerdes {
    /** The older setting, whose value is the class of a serde. */
    private static final String INNER_SERDE = "windowed.inner.class.serde";

    private InnerSerdes() {}

    /**
     * Returns {@code given} if it is not null, and otherwise the side of the serde that the settings name.
     *
     * @throws IllegalArgumentException if there is neither, or if they have different classes
     */
    static <S> S choose(@Nullable S given, Map<String, ?> configs, String key, Function<Serde<?>, S> side) {
        Object named = configs.get(key) != null ? configs.get(key) : configs.get(INNER_SERDE);
        if (named == null) {
            if (given == null) {
                throw new IllegalArgumentException(
                        "There is no inner serde; pass one to the constructor, or set " + key);
            }
            return given;
        }
        S configured = side.apply(Utils.newInstance(
                ((Class<?>) ConfigDef.parseType(key, named, ConfigDef.Type.CLASS)).asSubclass(Serde.class)));
        if (given != null && given.getClass() != configured.getClass()) {
            throw new IllegalArgumentException(
                    "The constructor was given a " + given.getClass().getName() + ", but " + key + " specifies a "
                            + configured.getClass().getName());
        }
        return given != null ? given : configured;
    }

    static <S> S present(@Nullable S inner) {
        return Objects.requireNonNull(inner, "There is no inner serde; pass one to the constructor, or call configure");
    }
}
