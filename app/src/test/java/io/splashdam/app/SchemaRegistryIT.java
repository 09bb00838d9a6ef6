package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The schema registry in the commands {@code broker}, {@code backup} and {@code restore}. */
@Timeout(180)
class SchemaRegistryIT {
    private static final Map<String, String> WITH_REGISTRY = Map.of("schemas.listener", "127.0.0.1:0");
    private static final String STRING = "{\"schema\":\"\\\"string\\\"\"}";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    private Process broker;

    @AfterEach
    void killBroker() throws InterruptedException {
        if (broker != null) {
            broker.destroyForcibly().waitFor();
        }
    }

    @Test
    void theAddressFollowsTheReadyLine() throws Exception {
        String url = startWithRegistry();
        assertThat(send(url + "/subjects/s/versions", STRING)).isEqualTo("{\"id\":1}");
    }

    @Test
    void withoutTheOptionNoClassOfTheRegistryIsLoaded() throws Exception {
        String ready = start(List.of("-Xlog:class+load:file=classes.log")).readLine();
        assertThat(send(ready.replaceAll(".* console=(\\S+) .*", "$1") + "/metrics", null))
                .contains("splashdam_");
        broker.destroy();
        broker.waitFor();

        assertThat(Files.readAllLines(directory.resolve("classes.log")))
                .anyMatch(line -> line.contains(" io.splashdam.broker.Broker "))
                .noneMatch(line -> line.matches(".* (io\\.splashdam\\.(registry|schemas)|org\\.apache\\.avro"
                        + "|com\\.google\\.(protobuf|gson)|com\\.networknt)\\..*"));
    }

    @Test
    void aWrongOrUsedAddressIsRefused() throws Exception {
        try (var holder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String taken = "127.0.0.1:" + holder.getLocalPort();
            CommandRun run = CommandRun.of("broker", "--data", data().toString(), "--schemas", taken);
            assertThat(run.exitCode()).isEqualTo(5);
            assertThat(run.err()).contains("schemas.listener=" + taken).doesNotContain("--console");
        }
        CommandRun run = CommandRun.of("broker", "--data", data().toString(), "--schemas", "8081");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("--schemas", "HOST:PORT");
    }

    @Test
    void aBackupIncludesTheSchemas() throws Exception {
        String backup = directory.resolve("backup").toString();
        try (Splashdam splashdam = Splashdam.open(data(), WITH_REGISTRY)) {
            send(splashdam.schemaRegistryUrl() + "/subjects/s/versions", STRING);
            CommandRun run = CommandRun.of("backup", "--data", data().toString(), backup);
            assertThat(run.exitCode()).as(run.err()).isZero();
        }
        Path restored = directory.resolve("restored");
        CommandRun run = CommandRun.of("restore", "--data", restored.toString(), backup);
        assertThat(run.exitCode()).as(run.err()).isZero();
        try (Splashdam splashdam = Splashdam.open(restored, WITH_REGISTRY)) {
            assertThat(send(splashdam.schemaRegistryUrl() + "/schemas/ids/1", null))
                    .isEqualTo(STRING);
        }
    }

    /** Prints the time from the ready line to the first response, with the default heap. */
    @Test
    @Tag("soak")
    void tenThousandSchemasAreReadAtTheStart() throws Exception {
        String url = startWithRegistry();
        String fields = "{'name':'f%d','type':['null','string'],'default':null}";
        for (int i = 1; i <= 10_000; i++) {
            String schema = "{'type':'record','name':'R" + i + "','fields':["
                    + (fields + ",").repeat(9).formatted(1, 2, 3, 4, 5, 6, 7, 8, 9) + fields.formatted(10) + "]}";
            assertThat(send(
                            url + "/subjects/topic" + i + "-value/versions",
                            "{\"schema\":\"" + schema.replace("'", "\\\"") + "\"}"))
                    .isEqualTo("{\"id\":" + i + "}");
        }
        for (int round = 0; round < 3; round++) {
            killBroker();
            url = startWithRegistry();
            long readyNs = System.nanoTime();
            assertThat(send(url + "/schemas/ids/10000", null)).contains("R10000");
            System.out.println(
                    "10,000 schemas: first response after " + (System.nanoTime() - readyNs) / 1_000_000 + " ms");
        }
    }

    private String startWithRegistry() throws Exception {
        BufferedReader out = start(List.of(), "--schemas", "127.0.0.1:0");
        assertThat(out.readLine()).matches("ready kafka=\\S+ console=\\S+ data=\\S+ ms=\\d+");
        String line = out.readLine();
        assertThat(line).matches("schemas url=http://127\\.0\\.0\\.1:\\d+");
        return line.substring("schemas url=".length());
    }

    private BufferedReader start(List<String> javaOptions, String... options) throws Exception {
        List<String> command = JavaCommand.of("-Xmx160m");
        command.addAll(javaOptions);
        command.addAll(List.of(Main.class.getName(), "broker", "--data", data().toString(), "--listen", "127.0.0.1:0"));
        command.addAll(List.of(options));
        broker = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(directory.resolve("err.log").toFile())
                .start();
        return broker.inputReader();
    }

    private Path data() {
        return directory.resolve("data");
    }

    private static String send(String url, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
