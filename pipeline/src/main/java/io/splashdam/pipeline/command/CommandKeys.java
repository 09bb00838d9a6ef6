package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.definition.PipelineSettings;
import io.splashdam.shell.CommandFailure;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the keys of a pipeline whose log a command has to open. */
public final class CommandKeys {
    public static final String NO_APPLICATION = "--app CLASS and --classpath JAR are needed";

    private CommandKeys() {}

    /**
     * Returns the settings of a pipeline that only its keys define, or throws a {@link CommandFailure}.
     *
     * @param needsLog false if the pipeline is only printed
     */
    public static PipelineSettings ofFile(Supplier<Map<String, String>> given, boolean needsLog) {
        try {
            Map<String, String> keys = given.get();
            if (keys.keySet().stream().noneMatch(key -> key.matches("app|(app|source|sink)\\..*"))) {
                throw usage(NO_APPLICATION);
            }
            return settings(keys, needsLog);
        } catch (PipelineException e) {
            boolean isKey = e.reason() == Reason.INVALID && e.getCause() == null;
            throw isKey ? usage(String.valueOf(e.getMessage())) : FailureReport.of(e);
        }
    }

    /** Adds the default of {@code state.dir} to the keys, and returns their settings or throws a {@link PipelineException}. */
    static PipelineSettings settings(Map<String, String> keys, boolean needsLog) {
        String embedded = keys.get("embedded");
        keys.putIfAbsent("state.dir", stateDirectory(embedded).toString());
        PipelineSettings settings = PipelineSettings.of(keys, needsLog);
        if (!needsLog) {
            return settings;
        }
        if (embedded == null && keys.containsKey("schemas")) {
            throw PipelineSettings.usage(
                    "--schemas requires --embedded; for the registry of a cluster, set schema.registry.url");
        }
        if ((embedded == null) == (settings.bootstrap() == null)) {
            throw PipelineSettings.usage("exactly one of --embedded DIR and --bootstrap HOST:PORT is needed");
        }
        if (embedded == null && settings.listen() != null) {
            throw PipelineSettings.usage("--listen requires --embedded");
        }
        return settings;
    }

    /** Returns the default of {@code state.dir} for the value of {@code --embedded}. */
    public static Path stateDirectory(@Nullable String embedded) {
        return embedded == null ? Path.of("splashdam-streams") : Path.of(embedded, "streams");
    }

    /** Returns a failure that refers to the help of {@code splashdam run}. */
    public static CommandFailure usage(String what) {
        return CommandFailure.usage(what, "see `splashdam run --help`");
    }
}
