package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Programs;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.ObjectMapper;

/** Runs the Prometheus of this machine with the alert rules of the distribution. */
final class Prometheus implements AutoCloseable {
    static final Path MONITORING = Path.of("../../app/distribution/src/monitoring");

    private final String address = FreePorts.nextAddress();
    private final Process process;

    /**
     * @param consoles the addresses to scrape, by job
     * @param hasDelays false to let each rule fire at once
     */
    Prometheus(Path directory, Map<String, List<String>> consoles, boolean hasDelays) throws IOException {
        String rules = Files.readString(MONITORING.resolve("alerts.yaml"));
        Files.writeString(
                directory.resolve("alerts.yaml"), hasDelays ? rules : rules.replaceAll("(?m)^ +for: .*\n", ""));
        StringBuilder settings = new StringBuilder("""
                global: {scrape_interval: 2s, evaluation_interval: 2s}
                rule_files: [alerts.yaml]
                scrape_configs:
                """);
        consoles.forEach((job, targets) -> settings.append("  - {job_name: %s, static_configs: [{targets: [\"%s\"]}]}\n"
                .formatted(job, String.join("\", \"", targets))));
        process = start(
                directory,
                "prometheus",
                "--config.file=" + Files.writeString(directory.resolve("prometheus.yaml"), settings),
                "--storage.tsdb.path=" + directory.resolve("series"),
                "--web.listen-address=" + address);
    }

    /** Starts a program of Prometheus, whose output goes to {@code NAME.log} in the directory. */
    static Process start(Path directory, String... command) {
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(command[0] + ".log").toFile())
                    .start();
        } catch (IOException e) {
            return Programs.missing(command[0]);
        }
    }

    void awaitAlerts(String... names) {
        for (String name : names) {
            awaitResult("ALERTS{alertstate=\"firing\",alertname=\"" + name + "\"}");
        }
    }

    void awaitResult(String query) {
        URI uri = URI.create("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
        Eventually.holds(query + " has a result", () -> {
            try (var answer = uri.toURL().openStream()) {
                assertThat(new ObjectMapper().readTree(answer).at("/data/result"))
                        .isNotEmpty();
            }
        });
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
