package io.splashdam.app.run;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows docs/start/tutorial.md with real processes. {@code StarterProjectIT} runs the tests of the same project. */
class TutorialIT {
    private static final String RUN = "run quakes.properties --embedded data";
    private static final String SERVE = "serve quakes.properties --embedded data";

    @TempDir
    Path project;

    @Test
    void eachBlockIsAnExcerptOfTheStarter() throws IOException {
        StringBuilder starter = new StringBuilder();
        for (Path file : Tutorial.files(Tutorial.STARTER)) {
            starter.append(Files.readString(file));
        }
        String lines = starter.toString().replaceAll("(?m)^ +", "");
        assertThat(Tutorial.blocks("java|properties|sql|csv"))
                .hasSizeGreaterThan(10)
                .allSatisfy(block -> assertThat(lines.contains(block.replaceAll("(?m)^ +", "")))
                        .as(block)
                        .isTrue());
        assertThat(Tutorial.blocks("diff")).as("the diffs that are applied").hasSize(2);
    }

    @Test
    void theFirstProgramCountsWords() throws Exception {
        Tutorial tutorial = new Tutorial(project);
        Process process = tutorial.startProgram("org.example.WordCount serve --listen 9092");
        try {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(tutorial.output()).containsPattern("(?m)^running .* ms="));
            String kafka = find("running application.id=words kafka=(\\S+) data=words-data ", tutorial.output());

            CommandRun.withInput("to be or not to be\n", "produce", "--topic", "lines", "--bootstrap", kafka);

            String[] consume = {
                "consume",
                "--topic=counts",
                "--from-beginning",
                "-e",
                "--value-format=long",
                "-f=%k %s\\n",
                "--bootstrap",
                kafka
            };
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() ->
                            assertThat(CommandRun.of(consume).out().lines()).contains("or 1", "not 1", "to 2", "be 2"));
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(Tutorial.warnings(tutorial.output())).isEmpty();
    }

    @Test
    void sumsStayExactThroughAKillTwoChangesAndARecalculation() throws Exception {
        Tutorial tutorial = new Tutorial(project);
        tutorial.writeReportsUpTo(100);
        killWhileReportsArrive(tutorial);
        assertThat(Tutorial.warnings(tutorial.output())).isEmpty();
        tutorial.writeReportsUpTo(1_400);
        Files.writeString(project.resolve("input/reports.csv"), "x1,yesterday,2.0,ak,earthquake\n", APPEND);
        assertThat(Tutorial.warnings(tutorial.run(RUN, 0)))
                .filteredOn(line -> line.contains("dead letter"))
                .hasSize(1);
        tutorial.expectSums(Duration.ofHours(24));

        tutorial.applyDiff(0);
        tutorial.writeReportsUpTo(Tutorial.LINES);
        String fix = find("(app\\.sums\\.state\\.changes\\.allow=\\w+)", tutorial.run(RUN, 5));
        String changed = tutorial.run(RUN + " --set " + fix, 0);
        assertThat(Tutorial.warnings(changed)).isEmpty();
        assertThat(changed).contains("app.sums: its code or settings have changed, and apply from this run on");
        tutorial.expectSums(Duration.ofHours(24));

        tutorial.applyDiff(1);
        assertThat(tutorial.run(RUN, 5)).contains("store summaries", "windows", "splashdam recalculate");
        tutorial.run("recalculate quakes.properties --embedded data", 0);
        tutorial.expectSums(Duration.ofHours(12));
        String query = "SELECT * FROM periods WHERE network = 'us' ORDER BY 2 LIMIT 3";
        String rows = tutorial.shell(query);
        assertThat(Tutorial.blocks("console"))
                .anySatisfy(block -> assertThat(block).endsWith("$ sql \"" + query + "\"\n" + rows));
    }

    @Test
    @Tag("soak")
    void aWrongFormulaIsUndoneByASavepoint() throws Exception {
        new Tutorial(project).undoAWrongFormulaAndRescale("--embedded data", offset -> {
            try (Splashdam splashdam = Splashdam.open(project.resolve("data"))) {
                Broker.of(splashdam).client().deleteRecordsBefore("reports", 0, offset);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 12})
    @Tag("soak")
    void sumsAreExactWithAnyNumberOfPartitions(int partitions) throws Exception {
        Tutorial tutorial = new Tutorial(project);
        Files.writeString(project.resolve("quakes.properties"), "broker.num.partitions=" + partitions + "\n", APPEND);
        tutorial.writeReportsUpTo(Tutorial.LINES);

        tutorial.run(RUN, 0);

        tutorial.expectSums(Duration.ofHours(24));
    }

    private void killWhileReportsArrive(Tutorial tutorial) throws Exception {
        Process process = tutorial.start(SERVE + " --listen 9092 --http 7070");
        try {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(tutorial.output()).containsPattern("(?m)^running .* ms="));
            URI query = URI.create("http://" + find("http=(\\S+)", tutorial.output()) + "/stores/counts/ak");
            await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> {
                        tutorial.writeReportsUpTo(Math.min(1_300, tutorial.writtenLines() + 10));
                        return count(query) >= 100;
                    });
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static int count(URI query) throws IOException {
        try (InputStream body = query.toURL().openStream()) {
            return Integer.parseInt(find("\"value\":(\\d+)", new String(body.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (FileNotFoundException e) {
            return 0;
        }
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }
}
