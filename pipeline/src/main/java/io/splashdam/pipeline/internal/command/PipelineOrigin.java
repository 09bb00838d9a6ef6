package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Provides the pipeline of a command: that of a user's program, or that of a file. The options and parameters of an
 * implementation are added to each command. Used by the main thread.
 */
public interface PipelineOrigin {
    /** Returns the keys that the program or the file declares, including {@code application.id}. */
    Map<String, String> keys();

    /** Returns false if the user has named no pipeline. */
    default boolean isGiven() {
        return true;
    }

    /** Returns the keys that the options of this origin stand for. */
    default Map<String, String> options() {
        return Map.of();
    }

    /** Returns the pipeline for all keys, including those of the command line, and for their settings. */
    PipelineDefinition define(Map<String, String> keys, PipelineSettings settings);

    /** Adds the code that a program runs while it serves. */
    default void addServiceTo(PipelineRun run) {}

    /** Returns true if a frame belongs to the user's code. */
    boolean isOwn(StackTraceElement frame);

    /** Returns the examples of a command for the help, with the words that name a pipeline. */
    default List<String> examples(List<String> arguments) {
        return arguments;
    }

    /** Returns the command's own parameter, such as DIR. If FILE is omitted, the parser has assigned it to this origin. */
    default @Nullable String parameter(@Nullable String parsed) {
        return parsed;
    }

    /** Returns the id of an application that the user has named instead of a pipeline, or null. */
    default @Nullable String applicationId() {
        return null;
    }
}
