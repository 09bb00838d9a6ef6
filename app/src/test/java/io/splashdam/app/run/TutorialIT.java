package io.splashdam.app.run;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows docs/tutorial.md with real processes. {@code StarterProjectIT} runs the tests of the same project. */
class TutorialIT {
    private static final String RUN = "run quakes.properties --embedded data";
    private static final String TO_THE_END = RUN + " --exit-at-end --keep-windows";

    private final List<String> reports;
    private int writtenLines;

    @TempDir
    Path project;

    TutorialIT() throws IOException {
        reports = Files.readAllLines(Tutorial.STARTER.resolve("input/reports.csv"));
    }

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
    void sumsStayExactThroughAKillTwoChangesAndAReset() throws Exception {
        Tutorial tutorial = new Tutorial(project);
        Files.writeString(project.resolve("input/reports.csv"), "");
        sql(Files.readString(project.resolve("tables.sql")));
        writeReportsUpTo(100);
        killWhileReportsArrive(tutorial);
        writeReportsUpTo(1_400);
        Files.writeString(project.resolve("input/reports.csv"), "x1,yesterday,2.0,ak,earthquake\n", APPEND);
        tutorial.run(TO_THE_END, 0);
        expectSums(Duration.ofHours(24));

        tutorial.applyDiff(0);
        writeReportsUpTo(reports.size());
        String fix = find("(app\\.sums\\.state\\.changes\\.accept=\\w+)", tutorial.run(RUN, 5));
        tutorial.run(TO_THE_END + " --set " + fix, 0);
        expectSums(Duration.ofHours(24));

        tutorial.applyDiff(1);
        assertThat(tutorial.run(RUN, 5)).contains("store summaries", "windows", "splashdam reset");
        tutorial.run("reset quakes.properties --embedded data --execute", 0);
        sql("DELETE FROM periods; DELETE FROM totals");
        tutorial.run(TO_THE_END, 0);
        expectSums(Duration.ofHours(12));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 12})
    void sumsAreExactWithAnyNumberOfPartitions(int partitions) throws Exception {
        Tutorial tutorial = new Tutorial(project);
        sql(Files.readString(project.resolve("tables.sql")));
        Files.writeString(project.resolve("quakes.properties"), "broker.num.partitions=" + partitions + "\n", APPEND);
        writtenLines = reports.size();

        tutorial.run(TO_THE_END, 0);

        expectSums(Duration.ofHours(24));
    }

    private void killWhileReportsArrive(Tutorial tutorial) throws Exception {
        Process process = tutorial.start(RUN + " --listen 9092 --http 7070");
        try {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(tutorial.output()).containsPattern("(?m)^running .* ms="));
            URI query = URI.create("http://" + find("http=(\\S+)", tutorial.output()) + "/stores/counts/ak");
            await().atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> {
                        writeReportsUpTo(Math.min(1_300, writtenLines + 10));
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

    private void writeReportsUpTo(int line) throws IOException {
        Files.write(project.resolve("input/reports.csv"), reports.subList(writtenLines, line), APPEND);
        writtenLines = line;
    }

    /** Compares the tables with a calculation from the lines that have been written. */
    private void expectSums(Duration window) throws SQLException {
        Map<String, DoubleSummaryStatistics> periods = new HashMap<>();
        Map<String, Integer> totals = new HashMap<>();
        for (String line : reports.subList(1, writtenLines)) {
            String[] fields = line.split(",", -1);
            if (fields[4].equals("earthquake")) {
                long time = Instant.parse(fields[1]).getEpochSecond();
                periods.computeIfAbsent(
                                fields[3] + " " + (time - time % window.toSeconds()),
                                key -> new DoubleSummaryStatistics())
                        .accept(Double.parseDouble(fields[2]));
                totals.merge(fields[3], 1, Integer::sum);
            }
        }
        assertThat(sql("SELECT SUM(quakes) FROM periods"))
                .containsExactly(Integer.toString(
                        totals.values().stream().mapToInt(Integer::intValue).sum()));
        assertThat(sql("SELECT CONCAT_WS(' ', network, CAST(EXTRACT(EPOCH FROM starts) AS BIGINT), quakes,"
                        + " CAST(strongest * 100 AS INT)) FROM periods"))
                .containsExactlyInAnyOrderElementsOf(periods.entrySet().stream()
                        .map(period -> period.getKey() + " " + period.getValue().getCount() + " "
                                + Math.round(period.getValue().getMax() * 100))
                        .toList());
        assertThat(sql("SELECT network || '=' || quakes FROM totals WHERE name <> ''"))
                .containsExactlyInAnyOrderElementsOf(
                        totals.entrySet().stream().map(Object::toString).toList());
    }

    /** Runs a statement, and returns the first column of its result. */
    private List<String> sql(String text) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:h2:" + project.resolve("quakes"));
                Statement statement = connection.createStatement();
                ResultSet found = statement.execute(text) ? statement.getResultSet() : null) {
            while (found != null && found.next()) {
                rows.add(found.getString(1));
            }
        }
        return rows;
    }
}
