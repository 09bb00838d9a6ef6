package io.splashdam.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the output of each sample, and that its source is short. */
class SamplesIT {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    private void run(String name) throws IOException, InterruptedException {
        Samples.ALL.get(name).run(directory, new PrintStream(out, true));
    }

    private List<String> lines() {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void pageViewsAreCountedPerMinute() throws Exception {
        run("pageviews");
        assertThat(lines())
                .containsExactly(
                        "2026-01-01T00:00:00Z /index  22", // includes the two visits that are out of order
                        "2026-01-01T00:00:00Z /shop  40",
                        "2026-01-01T00:01:00Z /index  20",
                        "2026-01-01T00:01:00Z /shop  40",
                        "2026-01-01T00:02:00Z /index  20",
                        "2026-01-01T00:02:00Z /shop  40");
    }

    @Test
    void ordersGetTheCityAtTheTimeOfTheOrder() throws Exception {
        run("enrichment");
        assertThat(lines())
                .containsExactlyInAnyOrder(
                        "ada: a loom to London",
                        "grace: a clock to New York",
                        "alan: an apple to an unknown address",
                        "ada: a pen to Turin");
    }

    @Tag("soak")
    @Test
    void balancesAreExactAfterTwoKills() throws Exception {
        run("payments");
        assertThat(lines())
                .containsExactly(
                        "run 1 ends with 137",
                        "run 2 ends with 137",
                        "run 3 ends with 0",
                        "paid 19900000 cents, held by 20 accounts 19900000: exact");
    }

    @Test
    void theLogOfAWebServerRaisesAlertsOverItsRotation() throws Exception {
        run("accesslog");
        assertThat(lines())
                .containsExactlyInAnyOrder(
                        "2026-01-01T00:01:00Z /till: 20 of 60 requests failed",
                        "2026-01-01T00:01:00Z 198.51.100.7: 30 wrong passwords");
    }

    @Test
    void latestPriceIsThatOfTheNewestMail() throws Exception {
        run("prices");
        assertThat(lines())
                .containsExactlyInAnyOrder(
                        "beech board: 9.80 EUR, says \"Sawmill, sales\" <sales@sawmill.example>",
                        "dowel: 0.35 EUR, says \"Sawmill, sales\" <sales@sawmill.example>",
                        "oak board: 12.40 EUR, says \"Sawmill, sales\" <sales@sawmill.example>",
                        "pine board: 4.75 EUR, says orders@ropery.example",
                        "rope: 1.10 EUR, says orders@ropery.example");
    }

    @Test
    void rebuiltFeedsAreIdentical() throws Exception {
        run("newsfeed");
        assertThat(lines())
                .containsExactlyInAnyOrder(
                        "ada reads {post-1=grace: First actual bug found}",
                        "alan reads {post-1=grace: First actual bug found, post-2=ada: It weaves algebra}",
                        "rebuilt from the events: identical");
    }

    @Test
    void sourcesHaveAtMostAHundredLines() throws Exception {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/splashdam/samples"))) {
            for (Path file : files.filter(
                            file -> file.getNameCount() > 7 && file.toString().endsWith(".java"))
                    .toList()) {
                assertThat(Files.readAllLines(file)).as(file.toString()).hasSizeLessThanOrEqualTo(100);
            }
        }
    }
}
