package io.splashdam.shell;

import io.splashdam.broker.config.ConsoleConfig;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options of the commands that work through the JSON API of a console. */
public final class ConsoleOptions {
    private static final int UNAVAILABLE = 503;

    @Option(
            names = "--console",
            paramLabel = "HOST:PORT",
            description =
                    "The address or URL of a console, which `broker` and `serve` print (default: ${DEFAULT-VALUE}).")
    private String address = "127.0.0.1:" + ConsoleConfig.DEFAULT_PORT;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description =
                    "A client.properties with the login and the trusted certificates (default: SPLASHDAM_COMMAND_CONFIG).")
    private @Nullable Path clientFile;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "The token of a webhook source, which then protects the console (default: SPLASHDAM_TOKEN).")
    private @Nullable String token;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            description = "Maximum time to wait for a response (default: ${DEFAULT-VALUE}).")
    private int timeoutMs = 60_000;

    public String address() {
        return address;
    }

    /** @param start a command that starts a console, for the message if there is none */
    public RestApi connect(String start) {
        if (timeoutMs < 1) {
            throw CommandFailure.usage("--timeout-ms " + timeoutMs + " is too small", "it must be at least 1");
        }
        var console = new RestApi.Server(
                "console",
                "--console",
                start,
                response -> response.statusCode() == UNAVAILABLE,
                body -> body.path("error").asString(""));
        return new RestApi(
                        console,
                        address,
                        new ConnectOptions().withFile(clientFile).clientConfig(Map.of()),
                        timeoutMs)
                .withToken(token == null ? System.getenv("SPLASHDAM_TOKEN") : token);
    }
}
