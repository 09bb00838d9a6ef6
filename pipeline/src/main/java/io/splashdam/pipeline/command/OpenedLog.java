package io.splashdam.pipeline.command;

import io.splashdam.broker.Broker;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.pipeline.definition.PipelineSettings;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the log that the settings of a pipeline name: a broker in this process, or a cluster. Owned by the main thread.
 *
 * @param where the fields of the line {@code running} that describe the log
 * @param broker null for a cluster
 */
record OpenedLog(
        LogConnection connection, String where, @Nullable Splashdam broker) implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OpenedLog.class);

    /** @param isForPlan true to create no directory and open no console */
    static OpenedLog of(PipelineSettings settings, boolean isForPlan) {
        Path data = settings.embedded();
        if (data == null) {
            settings.broker().keySet().forEach(key -> log.warn("broker.{} has no effect without --embedded", key));
            String bootstrap = String.valueOf(settings.bootstrap());
            return new OpenedLog(LogConnection.to(bootstrap, Map.of()), "kafka=" + bootstrap, null);
        }
        Splashdam splashdam = open(data, settings, isForPlan);
        try {
            Broker.of(splashdam).config().warnings().forEach(log::warn);
            Integer port = settings.listen();
            String kafka = port == null ? "" : "kafka=" + splashdam.listen(port) + " ";
            return new OpenedLog(Embedded.on(splashdam), kafka + "data=" + data + servers(splashdam), splashdam);
        } catch (RuntimeException e) {
            splashdam.close();
            throw e;
        }
    }

    private static Splashdam open(Path data, PipelineSettings pipeline, boolean isForPlan) {
        Map<String, String> settings = new TreeMap<>(pipeline.broker());
        settings.put("console.listener", isForPlan ? "off" : pipeline.console());
        if (isForPlan && !Files.exists(data.resolve("splashdam.properties"))) {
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

    private static String servers(Splashdam splashdam) {
        ConsoleFactory.Server console = Broker.of(splashdam).console();
        ConsoleFactory.Server registry = Broker.of(splashdam).schemaRegistry();
        return (console == null ? "" : " console=" + console.url())
                + (registry == null ? "" : " schemas=" + registry.url());
    }

    @Override
    public void close() {
        if (broker != null) {
            broker.close();
        }
    }
}
