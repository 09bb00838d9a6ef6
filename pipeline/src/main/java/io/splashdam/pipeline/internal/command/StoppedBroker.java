package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Opens a data directory with a listener on the loopback interface, so that commands use it like a cluster. */
public final class StoppedBroker implements AutoCloseable {
    private static final String NEVER_MS = "2000000000";

    private final Splashdam splashdam;
    private final ConnectOptions connect;

    private StoppedBroker(Splashdam splashdam, ConnectOptions connect) {
        this.splashdam = splashdam;
        this.connect = connect;
    }

    /**
     * Starts a broker that deletes and compacts nothing by itself.
     *
     * @throws CommandFailure if the directory does not exist, is in use, or belongs to a cluster
     */
    public static StoppedBroker open(Path data, Map<String, String> given) {
        if (!Files.exists(data.resolve("splashdam.properties"))) {
            throw CommandFailure.notFound(
                    data + " is not a data directory",
                    "give the --embedded DIR or --bootstrap HOST:PORT of the earlier runs");
        }
        if (Files.exists(data.resolve(ControlPlaneFactory.DIRECTORY))) {
            throw CommandFailure.usage(
                    data + " belongs to a node of a cluster", "start the cluster, and use --bootstrap");
        }
        Map<String, String> settings = new HashMap<>(given);
        // The program that owns the directory may keep records and offsets for longer than the defaults do.
        settings.put("log.retention.check.interval.ms", NEVER_MS);
        settings.put("offsets.retention.check.interval.ms", NEVER_MS);
        settings.put("log.cleaner.enable", "false");
        settings.put("delete.topic.enable", "true");
        settings.remove("console.listener");
        Splashdam splashdam;
        try {
            splashdam = Splashdam.open(data, settings);
        } catch (UncheckedIOException e) {
            var failure = new CommandFailure(ExitCode.CONFLICT, String.valueOf(e.getMessage()), "");
            failure.initCause(e.getCause());
            throw failure;
        }
        try {
            Path credentials = data.resolve(SecurityDirectory.NAME).resolve("client.properties");
            ConnectOptions connect = ConnectOptions.to(splashdam.listen(0), Map.of());
            return new StoppedBroker(
                    splashdam,
                    Files.exists(credentials) ? connect.withFile(credentials) : connect.withoutStoredSettings());
        } catch (RuntimeException e) {
            splashdam.close();
            throw e;
        }
    }

    /** Returns the address and the credentials for clients. */
    public ConnectOptions connect() {
        return connect;
    }

    /** Returns a connection within this process. */
    public LogConnection connection() {
        return Embedded.on(splashdam);
    }

    @Override
    public void close() {
        splashdam.close();
    }
}
