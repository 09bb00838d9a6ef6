package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.broker.process.ReadOnlyMounts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Runs the container of a manifest as a plain process. The paths of its volumes get the prefix {@code root}, and it binds to
 * {@code ip} instead of all addresses. Read-only volumes are mounted read-only. The user and the limits are ignored.
 */
final class Pod implements AutoCloseable {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

    private final JsonNode spec;
    private final JsonNode container;
    private final Path root;
    private final String ip;
    private final Map<String, String> environment = new TreeMap<>();
    private final List<Path> readOnly = new ArrayList<>();
    private Process process;

    /** @param root a directory beside the file {@code hosts} */
    Pod(Path manifest, Path root, int index, String ip) throws IOException {
        List<Object> documents = new ArrayList<>();
        new Yaml().loadAll(Files.readString(manifest)).forEach(documents::add);
        JsonNode workload = new YAMLMapper().valueToTree(documents.getLast());
        this.spec = workload.findParent("containers");
        this.container = spec.at("/containers/0");
        this.root = Files.createDirectories(root);
        this.ip = ip;
        for (JsonNode variable : container.path("env")) {
            String field = variable.at("/valueFrom/fieldRef/fieldPath").asString();
            String ofField = field.equals("metadata.namespace") ? "default" : String.valueOf(index);
            environment.put(
                    variable.get("name").asString(),
                    field.isEmpty() ? expand(variable.get("value").asString()) : ofField);
        }
    }

    /** Does what {@code kubectl set env} does, from the next start on. */
    void setVariable(String name, String value) {
        assertThat(environment.put(name, value)).as(name).isNotNull();
    }

    /** Returns where a path of the container is. */
    Path path(String inContainer) {
        return root.resolve(inContainer.substring(1));
    }

    /** Creates the volumes. Kubernetes presents the files of a Secret as symbolic links through {@code ..data}. */
    void mount(Map<String, List<Path>> secrets) throws IOException {
        for (JsonNode mount : container.get("volumeMounts")) {
            Path directory = Files.createDirectories(path(mount.get("mountPath").asString()));
            for (JsonNode volume : spec.get("volumes")) {
                if (volume.get("name").equals(mount.get("name")) && volume.has("secret")) {
                    Files.createDirectory(directory.resolve("..1"));
                    Files.createSymbolicLink(directory.resolve("..data"), Path.of("..1"));
                    for (Path file : secrets.get(volume.at("/secret/secretName").asString())) {
                        String name = file.getFileName().toString();
                        Files.copy(file, directory.resolve("..1").resolve(name));
                        Files.createSymbolicLink(directory.resolve(name), Path.of("..data", name));
                    }
                    readOnly.add(directory);
                }
            }
        }
    }

    /** Starts the process in the image's working directory, which is read-only. */
    void start(List<String> entrypoint, Path workingDirectory) throws IOException {
        List<String> words = new ArrayList<>(container.has("command") ? List.of() : entrypoint);
        container.path("command").forEach(word -> words.add(word.asString()));
        container.path("args").forEach(word -> words.add(word.asString()));
        words.replaceAll(word -> relocate(expand(word)));
        // The working directory must be entered again after it has been mounted.
        words.addAll(0, List.of("env", "--chdir=" + workingDirectory));
        List<Path> mounts = new ArrayList<>(readOnly);
        mounts.add(workingDirectory);
        var builder = new ProcessBuilder(ReadOnlyMounts.around(mounts, words));
        environment.forEach((name, value) -> builder.environment().put(name, relocate(value)));
        builder.environment().put("PATH", writeLauncher(root).getParent() + ":" + System.getenv("PATH"));
        process = builder.redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(root.resolve("log").toFile()))
                .start();
    }

    /** Writes a substitute for {@code bin/splashdam}, which resolves names with the file {@code hosts} beside the directory. */
    static Path writeLauncher(Path directory) throws IOException {
        List<String> command = Product.java("256m", System.getProperty("java.class.path"));
        command.addAll(List.of(
                "-Djdk.net.hosts.file=" + directory.resolveSibling("hosts"),
                "-Dlogback.configurationFile=logback-node.xml",
                Main.class.getName()));
        Path launcher = Files.createDirectories(directory.resolve("bin")).resolve("splashdam");
        String quoted = command.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        Files.writeString(launcher, "#!/bin/sh\nexec " + quoted + " \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return launcher;
    }

    private String expand(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), found.group())));
    }

    private String relocate(String text) {
        String volumes = container
                .get("volumeMounts")
                .valueStream()
                .map(mount -> Pattern.quote(mount.get("mountPath").asString()))
                .collect(Collectors.joining("|"));
        return text.replaceAll(volumes, Matcher.quoteReplacement(root.toString()) + "$0")
                .replaceAll("(//|=):", "$1" + ip + ":");
    }

    /** Waits until the three probes of the manifest succeed. */
    void awaitProbes() {
        for (String name : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            JsonNode probe = container.get(name).get("httpGet");
            int port = container
                    .get("ports")
                    .valueStream()
                    .filter(each -> each.get("name").equals(probe.get("port")))
                    .findFirst()
                    .orElseThrow()
                    .get("containerPort")
                    .asInt();
            Eventually.holds(name + " of " + root + " succeeds", () -> {
                if (!process.isAlive()) {
                    throw new IllegalStateException("Expected " + root + " to run, but it has exited: " + log());
                }
                URI uri = URI.create(
                        "http://" + ip + ":" + port + probe.get("path").asString());
                var page = (HttpURLConnection) uri.toURL().openConnection();
                try {
                    assertThat(page.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_OK);
                } finally {
                    page.disconnect();
                }
            });
        }
    }

    void awaitSuccess() throws InterruptedException, IOException {
        awaitExit(0);
    }

    void awaitExit(int code) throws InterruptedException, IOException {
        assertThat(process.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(process.exitValue()).as(log()).isEqualTo(code);
    }

    /** Sends SIGTERM, and waits for the end of the process. */
    void stop() throws InterruptedException, IOException {
        process.destroy();
        awaitSuccess();
    }

    String log() throws IOException {
        return Files.readString(root.resolve("log"));
    }

    @Override
    public void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
