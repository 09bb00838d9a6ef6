package io.splashdam.pipeline.reset;

import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds what only applications have.
 *
 * @param tables the inputs that are read as tables, which need all their records
 * @param globals the topics of global stores, which have no offsets
 * @param internalTopics the names that the topology gives its internal topics; null if the topology is unknown
 * @param hasUnknownOutputs true if the topology is unknown, or chooses a topic for each record
 */
public record StageApplication(
        Set<String> tables,
        Set<String> globals,
        @Nullable Set<String> internalTopics,
        Path stateDirectory,
        boolean hasUnknownOutputs) {}
