package io.splashdam.shell;

import io.splashdam.broker.config.ConsoleConfig;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options that name a console, for a command that has its own {@code --command-config}. */
public class ConsoleAddress {
    private static final int UNAVAILABLE = 503;

    @Option(
            names = "--console",
            paramLabel = "HOST:PORT",
            description =
                    "The address or URL of a console, which `broker` and `serve` print (default: ${DEFAULT-VALUE}).")
    private String address = "127.0.0.1:" + ConsoleConfig.DEFAULT_PORT;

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
    public RestApi connect(String start, @Nullable Path clientFile) {
        if (timeoutMs < 1) {
            throw CommandFailure.usage("--timeout-ms " + timeoutMs + " is too small", "it must be at least 1");
        }

        return new RestApi(
                        server(start),
                        address,
                        new ConnectOptions().withFile(clientFile).clientConfig(Map.of()),
                        timeoutMs)
                .withToken(token == null ? System.getenv("SPLASHDAM_TOKEN") : token);
    }

    /** Returns a client for a console in this process. */
    public RestApi connect(RestApi.Transport local) {
        return new RestApi(server(""), local, timeoutMs);
    }

    private static RestApi.Server server(String start) {
        return new RestApi.Server(
                "console",
                "--console",
                start,
                response -> response.statusCode() == UNAVAILABLE,
                body -> body.path("error").asString(""));
    }
}
