package io.splashdam.shell;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options of the commands that work through the JSON API of a console. */
public final class ConsoleOptions extends ConsoleAddress {
    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description =
                    "A client.properties with the login and the trusted certificates (default: SPLASHDAM_COMMAND_CONFIG).")
    private @Nullable Path clientFile;

    /** @param start a command that starts a console, for the message if there is none */
    public RestApi connect(String start) {
        return connect(start, clientFile);
    }
}
