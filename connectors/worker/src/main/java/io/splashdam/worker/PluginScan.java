package io.splashdam.worker;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.isolation.PluginType;
import org.apache.kafka.connect.runtime.isolation.PluginUtils;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the plugins by their service files (KIP-898), and scans all classes only if a plugin has none. */
final class PluginScan {
    private static final Logger log = LoggerFactory.getLogger(PluginScan.class);

    private PluginScan() {}

    /** Adds {@code plugin.discovery} to the settings if they lack it. */
    static Plugins load(Map<String, String> settings) throws IOException {
        for (Path plugin : PluginUtils.pluginLocations(WorkerConfig.pluginPath(settings), false)) {
            if (!settings.containsKey(WorkerConfig.PLUGIN_DISCOVERY_CONFIG) && lacksServiceFile(plugin)) {
                log.info(
                        "{} has no service file, so the worker starts more slowly, with plugin.discovery=hybrid_warn",
                        plugin);
                settings.put(WorkerConfig.PLUGIN_DISCOVERY_CONFIG, "hybrid_warn");
            }
        }
        settings.putIfAbsent(WorkerConfig.PLUGIN_DISCOVERY_CONFIG, "service_load");
        return new Plugins(settings);
    }

    private static boolean lacksServiceFile(Path plugin) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (Path jar : PluginUtils.pluginUrls(plugin)) {
            // Some plugins contain these jars of Kafka, whose service files say nothing about the plugin.
            if (!String.valueOf(jar.getFileName()).matches("(kafka-clients|connect-(json|transforms|runtime))-\\d.*")) {
                jars.add(jar.toUri().toURL());
            }
        }
        try (var files = new URLClassLoader(jars.toArray(URL[]::new), null)) {
            return !jars.isEmpty()
                    && Stream.of(PluginType.values())
                            .allMatch(type -> files.findResource("META-INF/services/"
                                            + type.superClass().getName())
                                    == null);
        }
    }
}
