package io.splashdam.streams.engine.testing;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test driver start before it knows the topics that match a pattern. Each source with a pattern first reads an
 * empty topic, and receives the matching topics when records are written to them.
 *
 * <p>Owned by the test's thread.
 */
public final class PatternSources {
    private final Map<String, Pattern> byPlaceholder = new LinkedHashMap<>();

    /** Returns a copy of a topology in which an empty topic replaces each pattern. */
    public ProcessorTopology replacePatterns(ProcessorTopology topology) {
        return topology.withSources(source -> {
            Pattern pattern = source.pattern();
            if (pattern == null) {
                return source;
            }
            // A real topic cannot have a space in its name.
            String placeholder = "pattern of " + source.name();
            byPlaceholder.put(placeholder, pattern);
            return new SourceNode(
                    source.name(),
                    List.of(placeholder),
                    source.keySerde(),
                    source.valueSerde(),
                    source.reset(),
                    source.timestampExtractor());
        });
    }

    /** Returns the empty topic of the first source whose pattern matches, or null if there is none. */
    public @Nullable String placeholderOf(String topic) {
        return byPlaceholder.entrySet().stream()
                .filter(entry -> entry.getValue().matcher(topic).matches())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }
}
