package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates the input of a compared pipeline, and reads its results. All sides use the same names and formats. */
interface PipelineJob {
    /** The same number of rows always gives the same input. */
    long SEED = 1;

    /** Each day of event time has this many rows. */
    int ROWS_PER_DAY = 20_000;

    /** Returns the name in {@code --workloads} and for the program of Flink. */
    String id();

    /** Returns the word that selects this job together with similar ones. */
    default String family() {
        return "pipeline";
    }

    /** Returns the name for people. */
    String title();

    /** Returns the resource with Splashdam's program, or null if that is on the class path. */
    @Nullable
    String splashdamSource();

    /** Returns the resource with Flink's program, whose class has the same name. */
    default String flinkSource() {
        return "FlinkPipelines.java";
    }

    default Peer flink() {
        return Peer.FLINK_WITH_FILES;
    }

    /** Returns true if Flink's program has to convert the generated files first. It then gets the argument {@code convert}. */
    default boolean needsConversion() {
        return false;
    }

    /** Returns the options of both sides. */
    default List<String> javaOptions() {
        return List.of();
    }

    /** Returns the main class of Splashdam's program, and its arguments. */
    List<String> splashdamProgram();

    /** Writes the input files. Returns the results of a plain calculation in memory, in any order. */
    List<String> generate(Path directory, long rows) throws IOException;

    /** Returns the results that a program has left in its working directory, in any order. */
    List<String> results(Path directory) throws IOException;

    /** Returns the lines of the files that a sink has finished. */
    static List<String> linesIn(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(PipelineJob::isFinished).toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    private static boolean isFinished(Path file) {
        String name = String.valueOf(file.getFileName());
        return Files.isRegularFile(file) && !name.startsWith(".") && !name.endsWith(".tmp");
    }

    /** Returns the event time of a row, before any disorder is added. It is in the past for 60 million rows. */
    static Instant timeOf(long row) {
        return LocalDate.of(2018, 1, 1)
                .atTime(12, 0)
                .toInstant(ZoneOffset.UTC)
                .plusSeconds(row * Duration.ofDays(1).toSeconds() / ROWS_PER_DAY);
    }
}
