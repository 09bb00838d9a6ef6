package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.Broker;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.ScratchCopy;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.log.disk.DirectoryInUseException;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.preview.PreviewDirectory;
import io.splashdam.pipeline.internal.runtime.HttpServers;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the log that the settings of a pipeline name: a broker in this process, or a cluster. Owned by the main thread.
 *
 * @param where the fields of the line {@code running} that describe the log
 * @param broker null for a cluster
 * @param isSnapshot true for the copy of a log that a service uses
 * @param onClose closes the broker
 */
record OpenedLog(
        LogConnection connection, String where, @Nullable Splashdam broker, boolean isSnapshot, Runnable onClose)
        implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OpenedLog.class);

    /** Opens a log that is only read. If a service uses the data directory, the result is a copy that ends with this object. */
    static OpenedLog forPlan(PipelineSettings settings) {
        try {
            return of(settings, true);
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof DirectoryInUseException) {
                return ofRunning(Objects.requireNonNull(settings.embedded()), settings);
            }
            throw e;
        }
    }

    /**
     * Opens a log without changing any of its files. A broker on a stopped data directory would apply the retention of the new
     * settings, and migrate the format of the release that is still live.
     */
    static OpenedLog forPreview(PipelineSettings settings) {
        Path data = settings.embedded();
        if (data == null || !exists(data)) {
            return forPlan(settings);
        }
        ScratchCopy stopped = ScratchCopy.openIfStopped(data, settingsOfCopy(settings));
        return stopped == null ? ofRunning(data, settings) : ofCopy(stopped, data, false);
    }

    private static OpenedLog ofRunning(Path data, PipelineSettings pipeline) {
        return ofCopy(ScratchCopy.open(data, settingsOfCopy(pipeline)), data, true);
    }

    private static Map<String, String> settingsOfCopy(PipelineSettings pipeline) {
        Map<String, String> settings = new TreeMap<>(pipeline.broker());
        settings.put("console.listener", "off");
        settings.replace("schemas.listener", "127.0.0.1:0");
        return settings;
    }

    private static OpenedLog ofCopy(ScratchCopy copy, Path data, boolean isSnapshot) {
        try {
            LogConnection connection = Embedded.on(copy.splashdam());
            // Nothing else would end the transactions that were open at the moment of the copy.
            connection.unwrap(LogClient.class).admin().fence(any -> true);
            return new OpenedLog(connection, "data=" + data, copy.splashdam(), isSnapshot, copy::close);
        } catch (RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /** Opens the log for a run. The console opens before the pipeline starts, so it gets the token of a webhook from the broker. */
    static OpenedLog forRun(PipelineDefinition definition) {
        Map<String, String> broker = new TreeMap<>(definition.settings().broker());
        HttpServers.tokensOf(definition).values().forEach(token -> broker.putIfAbsent("console.token", token));
        return of(definition.settings(), broker, false);
    }

    /** Returns the log of a broker that stays open. */
    static OpenedLog on(Splashdam broker) {
        String data = broker.directory().map(Path::toString).orElse("memory");
        return new OpenedLog(Embedded.on(broker), "data=" + data + servers(broker), broker, false, () -> {});
    }

    /** @param isForPlan true to create no directory, and to open neither the console nor the port of {@code listen} */
    static OpenedLog of(PipelineSettings settings, boolean isForPlan) {
        return of(settings, settings.broker(), isForPlan);
    }

    private static OpenedLog of(PipelineSettings settings, Map<String, String> broker, boolean isForPlan) {
        Path data = settings.embedded();
        if (data == null) {
            settings.broker().keySet().forEach(key -> log.warn("broker.{} has no effect without --embedded", key));
            String bootstrap = String.valueOf(settings.bootstrap());
            return new OpenedLog(LogConnection.to(bootstrap, Map.of()), "kafka=" + bootstrap, null, false, () -> {});
        }
        Splashdam splashdam = open(data, settings, broker, isForPlan);
        try {
            Broker.of(splashdam).config().warnings().forEach(log::warn);
            Integer port = settings.listen();
            String kafka = port == null || isForPlan ? "" : "kafka=" + splashdam.listen(port) + " ";
            return new OpenedLog(
                    Embedded.on(splashdam),
                    kafka + "data=" + data + servers(splashdam),
                    splashdam,
                    false,
                    splashdam::close);
        } catch (RuntimeException e) {
            splashdam.close();
            throw e;
        }
    }

    private static Splashdam open(Path data, PipelineSettings pipeline, Map<String, String> broker, boolean isForPlan) {
        PreviewDirectory.expectNoneAt(data);
        Map<String, String> settings = new TreeMap<>(broker);
        settings.put("console.listener", isForPlan ? "off" : pipeline.console());
        if (isForPlan && !exists(data)) {
            return Splashdam.inMemory(
                    settings.containsKey("schemas.listener") ? Map.of("schemas.listener", "127.0.0.1:0") : Map.of());
        }
        if (!settings.containsKey("listeners")) {
            return Splashdam.open(data, settings);
        }
        // Only this way opens the listeners of a single node.
        NodeBuilder node = Splashdam.node(data);
        settings.forEach(node::set);
        return node.open();
    }

    /** Returns true if a data directory has a log. */
    static boolean exists(Path data) {
        return Files.exists(data.resolve("splashdam.properties"));
    }

    private static String servers(Splashdam splashdam) {
        ConsoleFactory.Server console = Broker.of(splashdam).console();
        ConsoleFactory.Server registry = Broker.of(splashdam).schemaRegistry();
        return (console == null ? "" : " console=" + console.url())
                + (registry == null ? "" : " schemas=" + registry.url());
    }

    @Override
    public void close() {
        onClose.run();
    }
}
