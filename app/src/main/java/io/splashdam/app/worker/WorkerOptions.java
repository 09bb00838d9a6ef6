package io.splashdam.app.worker;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.PropertiesFile;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options of the commands that run a worker of Kafka Connect. */
public final class WorkerOptions {
    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT",
            description = "Run a worker of Kafka Connect with its REST API at this address, such as 127.0.0.1:8083.")
    private @Nullable String address;

    @Option(
            names = "--plugins",
            paramLabel = "DIR",
            description = "The directory with the plugins of Kafka Connect (default: ./plugins).")
    private @Nullable String plugins;

    @Option(
            names = "--connect-config",
            paramLabel = "FILE",
            description = "A properties file with settings of the worker, as for Kafka's connect-distributed.")
    private @Nullable Path file;

    /** Returns true if {@code --connect} is given, and refuses the other options without it. */
    public boolean isRequested() {
        if (address == null && (plugins != null || file != null)) {
            throw CommandFailure.usage(
                    "--plugins and --connect-config require --connect",
                    "add --connect " + WorkerSettings.DEFAULT_ADDRESS);
        }
        return address != null;
    }

    /** Reads the file, and lets the options override it. */
    public WorkerSettings settings() {
        return WorkerSettings.of(
                file == null ? Map.of() : PropertiesFile.read(file, "check --connect-config"), address, plugins);
    }
}
