package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Checks the directory of a pipeline of 0.2.0 that was killed: its file, data directory, state directory, input and output.
 *
 * <pre>
 *   input.csv ─► lines ─► Windows ─► numbers ─► Calls
 *                            └───────► results ◄──┘ ─► out/
 * </pre>
 */
final class ReleasedPipeline {
    static final String ARCHIVE = "pipeline.zip";
    static final int HALTED = 137;

    /** This number arrives after its window has closed. It is the first input after the upgrade. */
    static final int LATE = 0;

    /** The release has committed up to here. It has halted at the next number, which is then unread in the repartition topic. */
    private static final int COMMITTED = 63;

    private static final int LAST = 110;

    private ReleasedPipeline() {}

    /** Unpacks an archive of 0.2.0, and gives the sources in its pipeline file their present type. */
    static void unpack(Path archive, Path directory) throws IOException {
        ReleasedArchives.unpack(archive, directory);
        Path file = directory.resolve("pipeline.properties");
        Files.writeString(file, Files.readString(file).replaceAll("(source\\.\\w+\\.type)=file", "$1=log"));
    }

    /** Runs the pipeline with further input to its end, checks the results of all runs, and returns the log. */
    static String verify(Path directory) throws Exception {
        append(directory, IntStream.concat(IntStream.of(LATE), IntStream.rangeClosed(COMMITTED + 6, LAST)));

        String log = complete(directory, "run", "--close-windows");

        assertThat(results(directory)).containsExactlyInAnyOrderElementsOf(expectedResults());
        return log;
    }

    /** Expects a command on the pipeline of a directory to succeed, and returns the log. */
    static String complete(Path directory, String name, String... options) throws Exception {
        int exitCode = exitCode(start(directory, name, options));
        String log = Files.readString(directory.resolve("run.log"));
        assertThat(exitCode).as(log).isZero();
        return log;
    }

    /** Calculates the results of {@link ReleasedTopologies} with plain loops. */
    private static List<String> expectedResults() {
        List<String> lines = new ArrayList<>();
        Map<String, List<Integer>> windows = new HashMap<>();
        Map<String, List<Integer>> sessions = new HashMap<>();
        for (int number = 1; number <= LAST; number++) {
            String key = ReleasedTopologies.keyOf(number);
            long timeMs = ReleasedTopologies.timeMs(number);
            windows.computeIfAbsent(key + timeMs / 10_000, any -> new ArrayList<>())
                    .add(number);
            // The pause before each multiple of 25 ends the sessions, and lets the totals expire.
            List<Integer> session = sessions.computeIfAbsent(key + number / 25, any -> new ArrayList<>());
            session.add(number);
            lines.add("total " + key + " " + sum(session));
            int earlier = number;
            while (earlier > 0 && ReleasedTopologies.timeMs(earlier) > timeMs - 20_000) {
                earlier -= 3;
            }
            lines.add("version " + number + " " + Math.max(0, earlier));
            if (number % 2 == 1) {
                lines.add("pair " + number + " " + partnerOf(number));
            }
            lines.add("charged " + key + " " + number);
            lines.add("called " + key + " " + number);
        }
        for (List<Integer> window : windows.values()) {
            lines.add("window " + ReleasedTopologies.timeMs(window.get(0)) / 10_000 * 10_000 + " " + window);
        }
        for (List<Integer> session : sessions.values()) {
            lines.add("session " + ReleasedTopologies.timeMs(session.get(0)) + " " + sum(session));
        }
        return lines;
    }

    private static Integer partnerOf(int number) {
        return Stream.of(number - 3, number + 3)
                .filter(other -> other >= 1 && other <= LAST && other % 8 == 0 && other / 25 == number / 25)
                .findAny()
                .orElse(null);
    }

    private static int sum(List<Integer> numbers) {
        return numbers.stream().mapToInt(Integer::intValue).sum();
    }

    static List<String> results(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        try (var files = Files.newDirectoryStream(directory.resolve("out"), "results-*")) {
            for (Path file :
                    StreamSupport.stream(files.spliterator(), false).sorted().toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    private static void append(Path directory, IntStream numbers) throws IOException {
        List<String> lines =
                numbers.mapToObj(number -> "in" + number % 5 + "," + number).toList();
        Files.write(directory.resolve("input.csv"), lines, StandardOpenOption.APPEND);
    }

    /** The process runs in the directory, so that the pipeline file needs no absolute paths. */
    private static Process start(Path directory, String name, String... options) throws IOException {
        List<String> command = SumPrograms.command(Main.class, name, "pipeline.properties");
        command.addAll(List.of(options));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("run.log").toFile()))
                .start();
    }

    private static int exitCode(Process process) throws InterruptedException {
        process.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        return process.destroyForcibly().waitFor();
    }
}
