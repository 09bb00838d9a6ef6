package io.splashdam.app.connect;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.pipeline.internal.plugin.Secrets;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Prints connectors, plugins and offsets, as tables or as JSON. It prints no settings. */
record ConnectorTables(Connectors connectors, PrintStream out, boolean isJson) {
    private static final int MAX_POSITION_CHARS = 60;

    /** @param lag in offsets; null for a source, and with a worker of Apache Kafka */
    private record Row(
            String name,
            String type,
            String plugin,
            String state,
            int tasks,
            int runningTasks,
            List<String> workers,
            String position,
            @Nullable Long lag,
            String error) {}

    void list() {
        JsonNode all = connectors.api().get("/connectors?expand=status&expand=info");
        JsonNode lags = connectors.api().find("/splashdam/lags");
        List<Row> rows = all.properties().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(each -> row(each.getKey(), each.getValue(), lags.path(each.getKey())))
                .toList();
        var table = new Table("NAME", "TYPE", "PLUGIN", "STATE", "TASKS", "WORKER", "LAG", "POSITION");
        rows.forEach(row -> table.row(
                row.name,
                row.type,
                row.plugin,
                row.state,
                row.runningTasks + "/" + row.tasks,
                String.join(",", row.workers),
                row.lag == null ? "-" : row.lag,
                row.position.length() > MAX_POSITION_CHARS
                        ? row.position.substring(0, MAX_POSITION_CHARS) + "..."
                        : row.position));
        print(rows, table);
        rows.stream()
                .filter(row -> !isJson && !row.error.isEmpty())
                .forEach(row -> out.println(row.name + ": " + row.error));
    }

    private Row row(String name, JsonNode connector, JsonNode lag) {
        Status status = Status.of(connector.path("info"), connector.path("status"));
        Map<String, String> config = Connectors.strings(connector.at("/info/config"));
        Secrets secrets = new Secrets().add(config);
        return new Row(
                name,
                connector.at("/info/type").asString(""),
                PluginDefinition.system(config),
                status.state(),
                status.tasks(),
                status.runningTasks(),
                status.workers(),
                secrets.hide(position(name)),
                lag.isNumber() ? lag.asLong() : null,
                PluginErrors.of(secrets.hide(status.trace())));
    }

    private String position(String name) {
        try {
            return offsetsOf(name).stream()
                    .map(each -> each.at("/offset/kafka_offset").isNumber()
                            ? each.at("/partition/kafka_topic").asString("") + "-"
                                    + each.at("/partition/kafka_partition") + "=" + each.at("/offset/kafka_offset")
                            : text(each.path("offset")))
                    .collect(Collectors.joining(", "));
        } catch (CommandFailure e) {
            // For example, its plugin is missing, which the error of the row says.
            return "unknown";
        }
    }

    private List<JsonNode> offsetsOf(String name) {
        return connectors
                .api()
                .get(Connectors.path(name) + "/offsets")
                .path("offsets")
                .valueStream()
                .sorted(Comparator.comparing(each -> each.path("partition").toString()))
                .toList();
    }

    void offsets(String name) {
        List<JsonNode> offsets = offsetsOf(name);
        Secrets secrets = new Secrets().add(connectors.config(name));
        // Some sources name their partitions by a URL with its password.
        offsets.forEach(each -> each.path("partition").properties().forEach(field -> {
            if (field.getValue().isString()) {
                field.setValue(StringNode.valueOf(secrets.hide(field.getValue().asString(""))));
            }
        }));
        var table = new Table("PARTITION", "OFFSET");
        offsets.forEach(each -> table.row(text(each.path("partition")), text(each.path("offset"))));
        print(offsets, table);
    }

    void plugins() {
        JsonNode plugins = connectors.api().get("/connector-plugins");
        var table = new Table("CLASS", "TYPE", "VERSION");
        plugins.forEach(each -> table.row(
                each.path("class").asString(""),
                each.path("type").asString(""),
                each.path("version").asString("")));
        print(plugins, table);
    }

    void outcomes(List<Deployment.Outcome> outcomes) {
        var table = new Table("NAME", "OUTCOME", "STATE");
        outcomes.forEach(each -> table.row(each.name(), each.outcome(), each.state()));
        print(outcomes, table);
    }

    private static String text(JsonNode object) {
        return Connectors.strings(object).entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    }

    private void print(Object json, Table table) {
        if (isJson) {
            out.println(Json.line(json));
        } else {
            table.print(out);
        }
    }
}
