package io.splashdam.app.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.Main;
import io.splashdam.app.run.Tutorial;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoIT {
    private static final byte[] ODD_BYTES = {
        ' ', '\n', '\t', 0x0b, '\r', 'a', 'b', (byte) 0xc3, (byte) 0xa4, (byte) 0xff, 0x01
    };

    @TempDir
    Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int demo(String... args) {
        out.reset();
        err.reset();
        return Main.run(
                new Terminal(
                        new ByteArrayInputStream(new byte[0]), new PrintStream(out, false), new PrintStream(err, true)),
                Stream.concat(Stream.of("demo"), Stream.of(args)).toArray(String[]::new));
    }

    private Path text(byte[] bytes) throws IOException {
        return Files.write(directory.resolve("text"), bytes);
    }

    /** Returns the output of {@code tr -s '[:space:]' '\n' | grep . | sort | uniq -c}. */
    private static String expected(byte[] bytes, int times) {
        Map<String, Long> counts = new TreeMap<>();
        for (String word : new String(bytes, StandardCharsets.ISO_8859_1).split("[ \\t\\n\\x0b\\f\\r]+")) {
            if (!word.isEmpty()) {
                counts.merge(word, (long) times, Long::sum);
            }
        }
        return counts.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey() + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void everyWordHasTheCountThatCoreutilsGiveIt() throws IOException {
        long seed = 7;
        Random random = new Random(seed);
        byte[] bytes = new byte[200_000];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = ODD_BYTES[random.nextInt(ODD_BYTES.length)];
        }
        assertThat(demo(text(bytes).toString(), "--all"))
                .as(err.toString(StandardCharsets.UTF_8))
                .isZero();
        assertThat(out.toString(StandardCharsets.ISO_8859_1))
                .as("seed %d", seed)
                .isEqualTo(expected(bytes, 1));
    }

    @Test
    void secondRunWithTheSameDirectoryAddsToTheCounts() throws IOException {
        byte[] bytes = "to be or not to be\n".getBytes(StandardCharsets.UTF_8);
        String file = text(bytes).toString();
        String data = directory.resolve("data").toString();
        assertThat(demo(file, "--data", data, "--all")).isZero();
        assertThat(demo(file, "--data", data, "--all")).isZero();
        assertThat(out.toString(StandardCharsets.ISO_8859_1)).isEqualTo(expected(bytes, 2));
    }

    @Test
    void withoutArgumentsItShowsTheStagesAndResultsOfThePipeline() {
        PrintStream original = System.err;
        System.setErr(new PrintStream(err, true));
        try {
            assertThat(demo()).as(err.toString(StandardCharsets.UTF_8)).isZero();
            assertThat(Tutorial.warnings(err.toString(StandardCharsets.UTF_8))).isEmpty();
        } finally {
            System.setErr(original);
        }
        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsSubsequence("flights.csv", "clean", "rank", "1756 read", "18 written", "MINUTES OF DELAY")
                .containsPattern("2013-03-10 +JFK +1 +JetBlue Airways");
    }

    @Test
    void withOnlyAnOptionItCountsTheTextThatShips() {
        assertThat(demo("--data", directory.toString()))
                .as(err.toString(StandardCharsets.UTF_8))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("that", "different words")
                .doesNotContain("lines/s");
    }

    @Test
    void anEmptyTextHasNoWords() throws IOException {
        assertThat(demo(text(new byte[0]).toString(), "--all")).isZero();
        assertThat(out.size()).isZero();
    }

    @Test
    void theShopRunsUntilASignalAndLeavesNoFiles() throws Exception {
        List<String> command = JavaCommand.of(Main.class, "demo", "--console");
        command.add(1, "-Djava.io.tmpdir=" + directory);
        Process shop = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            String ready = shop.inputReader(StandardCharsets.UTF_8).readLine();
            URI health = URI.create(ready.replaceAll(".* console=", "") + "/health");
            await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
                try (InputStream body = health.toURL().openStream()) {
                    assertThat(body)
                            .asString(StandardCharsets.UTF_8)
                            .containsPattern("city-minutes.*\"records\":[1-9]");
                }
            });
            shop.toHandle().destroy();
            assertThat(shop.waitFor()).isZero();
            assertThat(directory).isDirectoryNotContaining("glob:**/splashdam-demo*");
        } finally {
            shop.destroyForcibly().waitFor();
        }
    }

    @Test
    void aMissingFileIsNotFound() {
        assertThat(demo(directory.resolve("none").toString())).isEqualTo(3);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("none").hasLineCount(1);
    }
}
