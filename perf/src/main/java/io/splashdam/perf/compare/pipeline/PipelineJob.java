package io.splashdam.perf.compare.pipeline;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** Generates the input of a compared pipeline, and reads its results. All sides use the same names and formats. */
interface PipelineJob {
    /** The same number of rows always gives the same input. */
    long SEED = 1;

    /** Each day of event time has this many rows. */
    int ROWS_PER_DAY = 20_000;

    /** Returns the name in {@code --workloads} and for the program of Flink. */
    String name();

    /** Returns the name for people. */
    String title();

    /** Returns the main class of Splashdam's program, and its arguments. */
    List<String> splashdamProgram();

    /** Writes the input files. Returns the results of a plain calculation in memory, in any order. */
    List<String> generate(Path directory, long rows) throws IOException;

    /** Returns the results that a program has left in its working directory, in any order. */
    List<String> results(Path directory) throws IOException;

    /** Returns the event time of a row, before any disorder is added. It is in the past for 60 million rows. */
    static Instant timeOf(long row) {
        return LocalDate.of(2018, 1, 1)
                .atTime(12, 0)
                .toInstant(ZoneOffset.UTC)
                .plusSeconds(row * Duration.ofDays(1).toSeconds() / ROWS_PER_DAY);
    }
}
