package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.config.setting.NearestKey;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Says whether one JSON object has a field of its class.
 *
 * @param isOptional true if the class declares that the field may be missing
 * @param unknown the names in the object that the class does not have
 */
public record ExpectedField(Class<?> owner, String name, boolean isOptional, boolean isPresent, List<String> unknown) {
    /** Returns a text such as {@code Order.city}. */
    public String label() {
        return owner.getSimpleName() + "." + name;
    }

    /** Returns an unknown name that differs by one letter in four at most, and by no more than two. Null if there is none. */
    public @Nullable String similarName() {
        List<String> others = unknown.stream().map(ExpectedField::letters).toList();
        String nearest = NearestKey.find(letters(name), others, Math.min(2, name.length() / 4) + 1);
        return nearest == null ? null : unknown.get(others.indexOf(nearest));
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "").replace(" ", "");
    }
}
