package io.splashdam.tests.cluster;

import io.splashdam.app.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The container of one node, as an example in the distribution defines it.
 *
 * @param host the name under which other containers reach it
 * @param port the port for clients in other containers
 */
record ContainerSpec(String host, int port, Map<String, String> environment, List<String> arguments) {
    private static final Path SOURCES = Path.of("../../app/distribution/src");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

    static ContainerSpec ofCompose(int id) throws IOException {
        JsonNode service = lastDocument("compose.yaml").at("/services/node" + id);
        Map<String, String> environment = environmentOfImage();
        service.get("environment")
                .properties()
                .forEach(each -> environment.put(each.getKey(), each.getValue().asString()));
        return new ContainerSpec("node" + id, 19092, environment, expand(service.get("command"), Map.of()));
    }

    static ContainerSpec ofStatefulSet(int id) throws IOException {
        JsonNode set = lastDocument("statefulset.yaml");
        JsonNode container = set.at("/spec/template/spec/containers/0");
        Map<String, String> fields = Map.of(
                "metadata.namespace", "default", "metadata.labels['apps.kubernetes.io/pod-index']", String.valueOf(id));
        Map<String, String> environment = environmentOfImage();
        // Kubernetes adds such variables for each service.
        environment.putAll(Map.of("SPLASHDAM_PORT", "tcp://10.0.0.1:9092", "SPLASHDAM_SERVICE_PORT_KAFKA", "9092"));
        for (JsonNode variable : container.get("env")) {
            String value = variable.has("value")
                    ? expand(variable.get("value").asString(), environment)
                    : fields.get(variable.at("/valueFrom/fieldRef/fieldPath").asString());
            environment.put(variable.get("name").asString(), value);
        }
        String host = "%s-%d.%s.default.svc"
                .formatted(
                        set.at("/metadata/name").asString(),
                        id,
                        set.at("/spec/serviceName").asString());
        return new ContainerSpec(host, 9092, environment, expand(container.get("args"), environment));
    }

    static long minReadySeconds() throws IOException {
        return lastDocument("statefulset.yaml").at("/spec/minReadySeconds").asLong();
    }

    /** Returns the command. What a container would isolate is replaced: its paths, and the addresses that it binds to. */
    List<String> command(String ip, Path volume, Path hostsFile) {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(Product.java("256m", System.getProperty("java.class.path")));
        command.addAll(List.of(
                "-Djdk.net.hosts.file=" + hostsFile,
                "-Dlogback.configurationFile=logback-node.xml",
                Main.class.getName()));
        arguments.forEach(argument -> command.add(argument.replace("/opt/splashdam", SOURCES.toString())
                .replace("/var/lib/splashdam", volume.toString())
                .replaceAll("(//|=):", "$1" + ip + ":")));
        if (arguments.stream().anyMatch(argument -> argument.startsWith("--config"))) {
            command.addAll(List.of("--data=" + volume, "--console=" + ip + ":" + RollingRestart.CONSOLE_PORT));
        }
        return command;
    }

    private static Map<String, String> environmentOfImage() throws IOException {
        Map<String, String> environment = new TreeMap<>();
        Pattern.compile("(KAFKA_\\w+)=(\\S+)")
                .matcher(Files.readString(SOURCES.resolve("container/Containerfile")))
                .results()
                .forEach(variable -> environment.put(variable.group(1), variable.group(2)));
        return environment;
    }

    /** Jackson's own parser does not resolve anchors. */
    private static JsonNode lastDocument(String name) throws IOException {
        List<Object> documents = new ArrayList<>();
        new Yaml()
                .loadAll(Files.readString(SOURCES.resolve("container/cluster").resolve(name)))
                .forEach(documents::add);
        return new YAMLMapper().valueToTree(documents.getLast());
    }

    private static List<String> expand(JsonNode array, Map<String, String> variables) {
        return array.valueStream()
                .map(element -> expand(element.asString(), variables))
                .toList();
    }

    private static String expand(String text, Map<String, String> variables) {
        return VARIABLE.matcher(text).replaceAll(reference -> variables.get(reference.group(1)));
    }
}
