package io.splashdam.app.backup;

import io.splashdam.shell.CommandFailure;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code --data}: the broker's data directory, with the defaults of {@code splashdam broker}. */
final class DataOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "${env:SPLASHDAM_LOG_DIRS:-./splashdam-data}",
            description = "The broker's data directory (default: SPLASHDAM_LOG_DIRS, or ./splashdam-data).")
    private Path directory = Path.of("");

    Path directory() {
        return directory;
    }

    /** Returns whether the command line selects brokers instead of a directory. The environment alone never does. */
    static boolean selectsBrokers(@Nullable CommandSpec command) {
        var given = Objects.requireNonNull(command).commandLine().getParseResult();
        boolean isRemote = Stream.of("--bootstrap", "--profile", "--command-config", "--base", "--topic")
                .anyMatch(given::hasMatchedOption);
        if (isRemote && given.hasMatchedOption("--data")) {
            throw CommandFailure.usage(
                    "--data cannot be combined with the options for a running cluster",
                    "use either --data or --bootstrap");
        }
        return isRemote;
    }
}
