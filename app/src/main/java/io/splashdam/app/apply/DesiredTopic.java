package io.splashdam.app.apply;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A topic as defined in the file.
 *
 * @param partitions null for the broker's default, or to keep the current number
 * @param replicationFactor null for the broker's default, or to keep the current number
 * @param configs settings by name; null resets a setting to its default
 */
record DesiredTopic(
        String name,
        @Nullable Integer partitions,
        @Nullable Short replicationFactor,
        Map<String, @Nullable String> configs) {}
