package io.splashdam.worker;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.runtime.isolation.PluginDiscoveryMode;
import org.apache.kafka.connect.runtime.isolation.PluginScanResult;
import org.apache.kafka.connect.runtime.isolation.PluginSource;
import org.apache.kafka.connect.runtime.isolation.PluginType;
import org.apache.kafka.connect.runtime.isolation.PluginUtils;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.isolation.ReflectionScanner;
import org.apache.kafka.connect.runtime.isolation.ServiceLoaderScanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the plugins by their service files (KIP-898), and scans the classes of only those that have none. */
final class PluginScan {
    private static final Logger log = LoggerFactory.getLogger(PluginScan.class);

    private PluginScan() {}

    /** With {@code plugin.discovery} in the settings, it does the same as Kafka. */
    static Plugins load(Map<String, String> settings) throws IOException {
        if (settings.putIfAbsent(WorkerConfig.PLUGIN_DISCOVERY_CONFIG, "service_load") != null) {
            return new Plugins(settings);
        }
        Set<Path> scanned = new HashSet<>();
        for (Path plugin : PluginUtils.pluginLocations(WorkerConfig.pluginPath(settings), false)) {
            if (lacksServiceFile(plugin)) {
                log.info("{} has no service file, so its classes are scanned at each start", plugin);
                scanned.add(plugin);
            }
        }
        return new Plugins(settings) {
            @Override
            public PluginScanResult initLoaders(Set<PluginSource> sources, PluginDiscoveryMode mode) {
                Set<PluginSource> without = new LinkedHashSet<>(sources);
                without.removeIf(source -> !scanned.contains(source.location()));
                var all = new PluginScanResult(List.of(
                        new ReflectionScanner().discoverPlugins(without),
                        new ServiceLoaderScanner().discoverPlugins(sources)));
                delegatingLoader().installDiscoveredPlugins(all);
                return all;
            }
        };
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
