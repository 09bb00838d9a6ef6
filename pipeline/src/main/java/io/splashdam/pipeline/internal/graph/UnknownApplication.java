package io.splashdam.pipeline.internal.graph;

import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Describes an application whose topology is unknown, because a command has only its id.
 *
 * @param name the application id
 * @param inputs the topics in which it has offsets
 * @param outputs the topics that it has announced to their readers
 * @param stateDirectory the directory in which it has a subdirectory with its id
 */
public record UnknownApplication(String name, Set<String> inputs, Set<String> outputs, Path stateDirectory)
        implements Part {
    @Override
    public Kind kind() {
        return Kind.APPLICATION;
    }

    @Override
    public boolean hasUnknownOutputs() {
        return true;
    }

    @Override
    public @Nullable String deadLetterTopic() {
        return null;
    }

    /** Returns {@code app.NAME}. */
    @Override
    public String toString() {
        return "app." + name;
    }
}
