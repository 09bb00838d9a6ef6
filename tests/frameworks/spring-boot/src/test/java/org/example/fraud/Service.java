package org.example.fraud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.json.JsonMapper;

/** Runs the service in a process, and reads its Actuator. */
record Service(Process process, int port, Path log) implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(3);

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** Returns when the readiness probe succeeds. */
    static Service start(Path directory, List<String> command) throws IOException {
        int port = FreePorts.next();
        List<String> all = new ArrayList<>(command);
        all.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port));
        Path log = Files.createDirectories(directory).resolve(port + ".log");
        Process process = new ProcessBuilder(all)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        var service = new Service(process, port, log);
        try {
            service.awaitPage("health/readiness", "\"UP\"");
            return service;
        } catch (RuntimeException | Error e) {
            process.destroyForcibly();
            throw e;
        }
    }

    void awaitPage(String endpoint, String... texts) {
        awaitThat(() -> assertThat(page(endpoint)).contains(texts));
    }

    /** Waits for the status of the whole application. */
    void awaitStatus(String status) {
        awaitThat(() -> assertThat(
                        new JsonMapper().readTree(page("health")).path("status").asString())
                .isEqualTo(status));
    }

    private void awaitThat(ThrowingRunnable assertion) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(250))
                .failFast(() ->
                        assertThat(process.isAlive()).as(Files.readString(log)).isTrue())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(assertion);
    }

    private String page(String endpoint) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/" + endpoint);
        return HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** Sends SIGTERM, and waits for the end. */
    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    /** Kills the process. */
    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
