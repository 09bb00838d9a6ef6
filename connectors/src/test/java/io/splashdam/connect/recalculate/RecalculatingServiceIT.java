package io.splashdam.connect.recalculate;

import static io.splashdam.connect.recalculate.Visits.HOUR_MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.http.HttpSource;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.SessionWindows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code serve --recalculate} in processes of its own, and kills one of them in the middle of its replay. */
@Timeout(180)
class RecalculatingServiceIT {
    private static final Pattern READY = Pattern.compile("running .* http=(\\S+)");
    private static final Duration WAIT = Duration.ofSeconds(60);

    private final Pager pager = new Pager();
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    private @Nullable Process process;
    private String address = "";

    record Click(String user, long timeMs) {}

    /** @param args the directory, the URL of the alerts, the gap in minutes, and the command */
    public static void main(String[] args) {
        Path directory = Path.of(args[0]);
        Duration gap = Duration.ofMinutes(Integer.parseInt(args[2]));
        List<String> command = new ArrayList<>(List.of(args).subList(3, args.length));
        command.addAll(List.of("--embedded", directory.resolve("data").toString(), "--console", "off", "--http", "0"));
        Pipeline.builder("site")
                .source("clicks", HttpSource.of("user"))
                .application(
                        "visits",
                        builder -> builder.withTypes(Click.class).stream(
                                        "clicks",
                                        Consumed.of(Click.class)
                                                .withEventTime(click -> Instant.ofEpochMilli(click.timeMs())))
                                .peek((user, click) -> awaitGate(directory, click))
                                .groupByKey()
                                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(gap))
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .count()
                                .toStream()
                                .map((visit, count) -> KeyValue.pair(
                                        visit.key(), "visit " + visit.window().start() / HOUR_MS))
                                .to("alerts"))
                .sink("pager", "alerts", HttpSink.single(URI.create(args[1])))
                .main(command.toArray(String[]::new));
    }

    /** Blocks at the click of the third hour while the file {@code gate} exists. */
    private static void awaitGate(Path directory, Click click) {
        while (click.timeMs() == 3 * HOUR_MS && Files.exists(directory.resolve("gate"))) {
            System.out.println("at the gate");
            LockSupport.parkNanos(100_000_000);
        }
    }

    @AfterEach
    void close() throws InterruptedException {
        kill();
        pager.close();
    }

    @Test
    void replayAcceptsInputSurvivesAKillAndIsNotRepeated() throws Exception {
        serve(5);
        for (int hour = 1; hour <= 3; hour++) {
            click(hour);
        }
        await().atMost(WAIT).until(() -> pager.received().size() == 2);
        kill();
        assertThat(start(10).waitFor()).isEqualTo(5);
        assertThat(output()).contains("serve --recalculate").doesNotContain("running ");

        Path gate = Files.createFile(directory.resolve("gate"));
        serve(10, "--recalculate", "--all");
        await().atMost(WAIT).until(() -> output().contains("at the gate"));
        click(4);
        kill();
        Files.delete(gate);
        serve(10, "--recalculate", "--all");
        await().atMost(WAIT).until(() -> pager.received().contains("visit 3"));
        kill();

        // A further replay would stop at the gate.
        Files.createFile(gate);
        serve(10, "--recalculate", "--all");
        click(5);
        await().atMost(WAIT).until(() -> pager.received().contains("visit 4"));
        assertThat(pager.received()).containsExactly("visit 1", "visit 2", "visit 3", "visit 4");
    }

    private void serve(int gapMinutes, String... options) throws IOException {
        Process started = start(gapMinutes, options);
        await().atMost(WAIT).until(() -> READY.matcher(output()).find() || !started.isAlive());
        Matcher ready = READY.matcher(output());
        assertThat(ready.find()).as(output()).isTrue();
        address = ready.group(1).replace("http://", "");
    }

    private Process start(int gapMinutes, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                RecalculatingServiceIT.class.getName(),
                directory.toString(),
                pager.url().toString(),
                String.valueOf(gapMinutes),
                "serve"));
        command.addAll(List.of(options));
        Process started = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        process = started;
        return started;
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }

    private void click(int hour) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://" + address + "/sources/clicks"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"user\":\"ann\",\"timeMs\":" + hour * HOUR_MS + "}"))
                .build();
        var response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }
}
