package io.splashdam.pipeline.internal.graph;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Holds the keys of a pipeline about recalculations. Immutable.
 *
 * @param isOnChange {@code recalculate.on.change}
 * @param allowed {@code recalculate.allow}: the names of the obstacles that the user allows
 * @param versions {@code code.version} and {@code app.NAME.code.version}, by their keys
 */
public record RecalculationKeys(boolean isOnChange, Set<String> allowed, Map<String, String> versions) {
    public static final String ON_CHANGE = "recalculate.on.change";
    public static final String ALLOW = "recalculate.allow";
    public static final String VERSION = "code.version";

    /** Removes these keys from a map, or throws a {@link PipelineException} if one is invalid. */
    static RecalculationKeys take(Map<String, String> keys) {
        String onChange =
                Objects.requireNonNullElse(keys.remove(ON_CHANGE), "false").strip();
        if (!onChange.matches("(?i)true|false")) {
            throw PipelineSettings.usage(ON_CHANGE + "=" + onChange + ": expected true or false");
        }
        Set<String> allowed = Pattern.compile(",")
                .splitAsStream(Objects.requireNonNullElse(keys.remove(ALLOW), ""))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        Map<String, String> versions = PipelineSettings.take(
                keys,
                key -> key.equals(VERSION)
                        || (key.endsWith("." + VERSION) && keys.containsKey(key.replace("." + VERSION, ".class"))));
        return new RecalculationKeys(Boolean.parseBoolean(onChange), allowed, versions);
    }

    /** Returns the versions that apply to an application. */
    public List<String> versionsOf(PipelineApplication application) {
        return List.of(versions.getOrDefault(VERSION, ""), versions.getOrDefault(application + "." + VERSION, ""));
    }
}
