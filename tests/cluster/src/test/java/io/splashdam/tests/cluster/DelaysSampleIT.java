package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.samples.delays.Delays;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Compares the sample {@link Delays} with a calculation in plain Java, and expects no warning in the log. */
@Timeout(120)
class DelaysSampleIT {
    @TempDir
    Path directory;

    @BeforeEach
    void copyInput() throws IOException {
        for (String name : List.of("airlines.csv", "flights.csv")) {
            try (InputStream rows = Delays.class.getResourceAsStream(name)) {
                Files.copy(rows, directory.resolve(name));
            }
        }
    }

    @Test
    void isExactWithOnePartition() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            runAndCompare(1, Embedded.on(splashdam));
        }
    }

    @Test
    void isExactWithTwelvePartitions() throws Exception {
        String[] args = {
            "--close-windows", "--embedded", directory.resolve("data").toString()
        };

        assertThat(Delays.pipeline(directory, 12).execute(System.out, System.err, args))
                .isZero();
        assertThat(written()).containsExactlyInAnyOrderElementsOf(expected());
    }

    @Test
    void isExactOverTcp() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            runAndCompare(3, LogConnection.to(splashdam.listen(0), Map.of()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("soak")
    void onThreeNodesOnlyTheConnectionChanges(boolean isInNode) throws Exception {
        try (Splashdam first = node(1).quorum("1@127.0.0.1:" + FreePorts.next()).open();
                Splashdam second = node(2).join(first.listen(0)).open();
                Splashdam third = node(3).join(first.listen(0)).open()) {
            runAndCompare(12, isInNode ? Embedded.on(second) : LogConnection.to(third.listen(0), Map.of()));
        }
    }

    private NodeBuilder node(int id) {
        return Splashdam.node(directory.resolve("node-" + id)).id(id).listen(FreePorts.nextAddress());
    }

    private void runAndCompare(int partitions, LogConnection connection) throws Exception {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Logger clients = (Logger) LoggerFactory.getLogger("org.apache.kafka.clients");
        Level usual = clients.getLevel();
        var warnings = new ListAppender<ILoggingEvent>();
        warnings.start();
        root.addAppender(warnings);
        clients.setLevel(Level.WARN);
        try (var pipeline = Delays.pipeline(directory, partitions)
                .set("state.dir", directory.resolve("state").toString())
                .build(connection)) {
            pipeline.run(new RunOptions().closeWindows());
        } finally {
            clients.setLevel(usual);
            root.detachAppender(warnings);
        }
        // These two events depend on the load of the machine.
        assertThat(warnings.list)
                .filteredOn(event -> !event.getFormattedMessage().matches(".*event=(request|force)\\.slow.*"))
                .isEmpty();
        assertThat(written()).hasSize(18).containsExactlyInAnyOrderElementsOf(expected());
    }

    private List<String> written() throws IOException {
        List<String> lines = new ArrayList<>();
        try (var files = Files.newDirectoryStream(directory.resolve("ranking"), "[!.]*")) {
            for (Path file : files) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    private List<String> expected() throws IOException {
        Map<String, String> airlines = rows("airlines.csv").collect(Collectors.toMap(row -> row[0], row -> row[1]));
        Map<List<Object>, Map<String, Integer>> sums = new HashMap<>();
        rows("flights.csv").filter(row -> row[4].matches("[1-9][0-9]*")).forEach(row -> {
            LocalDate day = LocalDate.ofInstant(Instant.parse(row[0]), ZoneId.of("America/New_York"));
            sums.computeIfAbsent(List.of(day, row[3]), any -> new TreeMap<>())
                    .merge(airlines.get(row[1]), Integer.valueOf(row[4]), Integer::sum);
        });
        String json = "{'day':'%s','rank':%s,'fleet':{'airport':'%s','airline':'%s'},'minutes':%s}".replace("'", "\"");
        List<String> lines = new ArrayList<>();
        sums.forEach((group, minutes) -> {
            List<String> names = new ArrayList<>(minutes.keySet());
            names.sort(Comparator.comparing(name -> -minutes.get(name)));
            for (int i = 0; i < 3; i++) {
                lines.add(json.formatted(group.get(0), i + 1, group.get(1), names.get(i), minutes.get(names.get(i))));
            }
        });
        return lines;
    }

    private Stream<String[]> rows(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file)).stream()
                .skip(1)
                .distinct()
                .map(row -> row.split(",", -1));
    }
}
