package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineSettings;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options that open ports for a running pipeline. */
final class ServerOptions {
    @Option(
            names = "--listen",
            paramLabel = "PORT",
            description = "With --embedded: accept Kafka clients at 127.0.0.1:PORT (0: any free port).")
    private @Nullable String listen;

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            description =
                    "Serve /health, /ready, /metrics, /topology and the stores: curl 127.0.0.1:PORT/stores/counts/river")
    private @Nullable String http;

    @Option(
            names = "--console",
            paramLabel = "HOST:PORT|off",
            description = "Address of the web console (with `serve` by default 127.0.0.1:9644, or a free port).")
    private @Nullable String console;

    @Option(
            names = "--schemas",
            paramLabel = "HOST:PORT",
            description = "With --embedded: serve a schema registry at this address, such as 127.0.0.1:8081.")
    private @Nullable String schemas;

    /** Returns a new map with the keys that the given options stand for. */
    Map<String, String> keys() {
        Map<String, String> keys = new HashMap<>();
        // A null value adds no entry.
        keys.computeIfAbsent("listen", key -> listen);
        keys.computeIfAbsent("http", key -> http);
        keys.computeIfAbsent("console", key -> console);
        keys.computeIfAbsent("schemas", key -> schemas);
        return keys;
    }

    static boolean opensPort(PipelineSettings settings) {
        return settings.listen() != null
                || settings.http() != null
                || !settings.console().equals("off")
                || settings.broker().containsKey("schemas.listener");
    }
}
