package io.splashdam.app.connect;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Json;
import io.splashdam.shell.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the settings of connectors in the formats of Kafka Connect: properties, or JSON with or without {@code config}. */
final class ConnectorFiles {
    private ConnectorFiles() {}

    /** Returns the settings by name. A connector without a name has that of its file. */
    static Map<String, Map<String, String>> read(List<Path> files) {
        Map<String, Map<String, String>> all = new LinkedHashMap<>();
        for (Path file : files) {
            Map<String, String> config =
                    file.toString().endsWith(".properties") ? PropertiesFile.read(file, "check --apply") : json(file);
            String name = config.computeIfAbsent(
                    "name", any -> String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", ""));
            if (config.getOrDefault(PluginDefinition.CLASS, "").isBlank()) {
                throw CommandFailure.usage(
                        file + ": " + PluginDefinition.CLASS + " is missing",
                        "`splashdam connectors --list-plugins` shows the classes");
            }
            if (all.put(name, config) != null) {
                throw CommandFailure.usage(file + ": another file also has connector " + name, "rename one of them");
            }
        }
        return all;
    }

    private static Map<String, String> json(Path file) {
        JsonNode root;
        try {
            root = Json.read(Files.readString(file));
        } catch (JacksonException e) {
            // The parser's message may quote a secret.
            throw CommandFailure.usage(
                    file + " is not valid JSON",
                    e.getLocation() == null
                            ? ""
                            : "see line " + e.getLocation().getLineNr() + ", column "
                                    + e.getLocation().getColumnNr());
        } catch (IOException e) {
            throw CommandFailure.unreadable(file, e, "check --apply");
        }
        if (root.has("initial_state")) {
            throw CommandFailure.usage(
                    file + ": --apply does not support initial_state", "remove it, or post the file to the REST API");
        }
        JsonNode given = root.path("config").isObject() ? root.get("config") : root;
        for (var setting : given.properties()) {
            if (setting.getValue().isContainer() || setting.getValue().isNull()) {
                throw CommandFailure.usage(
                        file + ": " + setting.getKey() + " is not a string", "write lists as \"a,b\"");
            }
        }
        Map<String, String> config = Connectors.strings(given);
        if (root.hasNonNull("name")) {
            config.put("name", root.get("name").asString(""));
        }
        return config;
    }
}
