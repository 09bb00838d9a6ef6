package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.definition.PipelineFile;
import io.splashdam.pipeline.definition.PipelineSettings;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the keys of a pipeline as {@code run} and {@code reset} need them, and converts failures to exit codes. */
public final class CommandKeys {
    public static final String NO_APPLICATION = "--app CLASS and --classpath JAR are needed";

    private CommandKeys() {}

    /**
     * Returns the settings for the result of {@link PipelineFile#keys}.
     *
     * @param needsLog false if the pipeline is only printed
     */
    public static PipelineSettings settings(Supplier<Map<String, String>> given, boolean needsLog) {
        try {
            Map<String, String> keys = given.get();
            String embedded = keys.get("embedded");
            keys.putIfAbsent("state.dir", stateDirectory(embedded).toString());
            PipelineSettings settings = PipelineSettings.of(keys, needsLog);
            if (keys.keySet().stream().noneMatch(key -> key.matches("app|(app|source|sink)\\..*"))) {
                throw usage(NO_APPLICATION);
            }
            if (needsLog && embedded == null && keys.containsKey("schemas")) {
                throw usage("--schemas requires --embedded; for the registry of a cluster, set schema.registry.url");
            }
            if (needsLog && (embedded == null) == (settings.bootstrap() == null)) {
                throw usage("exactly one of --embedded DIR and --bootstrap HOST:PORT is needed");
            }
            if (needsLog && settings.listen() != null && embedded == null) {
                throw usage("--listen requires --embedded");
            }
            return settings;
        } catch (PipelineException e) {
            boolean isKey = e.reason() == Reason.INVALID && e.getCause() == null;
            throw isKey ? usage(String.valueOf(e.getMessage())) : failure(e);
        }
    }

    /** Returns the default of {@code state.dir} for the value of {@code --embedded}. */
    public static Path stateDirectory(@Nullable String embedded) {
        return embedded == null ? Path.of("splashdam-streams") : Path.of(embedded, "streams");
    }

    /** Returns the same failure with its exit code. */
    public static CommandFailure failure(PipelineException e) {
        String message = String.valueOf(e.getMessage());
        return switch (e.reason()) {
            case INVALID -> CommandFailure.usage(message, "");
            case NOT_FOUND -> CommandFailure.notFound(message, "");
            case UNREACHABLE -> new CommandFailure(ExitCode.UNREACHABLE, message, "");
            case CONFLICT -> CommandFailure.conflicts(message);
            case INCOMPLETE, STOPPED, FAILED -> new CommandFailure(ExitCode.FAILED, message, "");
        };
    }

    public static CommandFailure usage(String what) {
        return CommandFailure.usage(what, "see `splashdam run --help`");
    }
}
