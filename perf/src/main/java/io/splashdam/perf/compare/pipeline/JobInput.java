package io.splashdam.perf.compare.pipeline;

import io.splashdam.shell.measure.Footprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Holds the generated files of a job, and checks the results of its runs.
 *
 * @param expected the results, sorted
 */
record JobInput(PipelineJob job, long rows, Path directory, List<String> expected) {

    /** Generates the files in an empty directory. */
    static JobInput generate(PipelineJob job, long rows, Path directory) throws IOException {
        return new JobInput(job, rows, directory, sorted(job.generate(directory, rows)));
    }

    /** Describes the amount of input for people. */
    String size() {
        return String.format(Locale.ROOT, "%,d rows, %.0f MB", rows, Footprint.diskMb(directory));
    }

    /** Makes the files appear in a working directory. Returns the links. */
    List<Path> linkInto(Path workingDirectory) throws IOException {
        List<Path> links = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                links.add(Files.createSymbolicLink(workingDirectory.resolve(directory.relativize(file)), file));
            }
        }
        return links;
    }

    /** Throws an exception with the first difference, unless a working directory has exactly the expected results. */
    void check(Path workingDirectory) throws IOException {
        List<String> found = sorted(job.results(workingDirectory));
        int index = Arrays.mismatch(expected.toArray(), found.toArray());
        if (index >= 0) {
            throw new IOException("wrong results: expected " + expected.size() + " rows, and found " + found.size()
                    + "; the first difference is " + row(found, index) + " instead of " + row(expected, index));
        }
    }

    private static List<String> sorted(List<String> rows) {
        return rows.stream().sorted().toList();
    }

    private static String row(List<String> rows, int index) {
        return index < rows.size() ? rows.get(index) : "no row";
    }
}
