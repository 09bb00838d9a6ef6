package io.splashdam.perf.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the measurements exist to which comments refer, and that each benchmark belongs to a comment. */
class ClaimsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern BENCHMARK = Pattern.compile("\\b([A-Z]\\w+Benchmark)\\b");
    private static final Pattern SECTION = Pattern.compile("\"([^\"]+)\" in docs/internals/performance-notes\\.md");
    private static final Pattern CONTINUED_COMMENT = Pattern.compile("\\R *(\\*|//) ");

    private static final List<String> MAIN_SOURCES = new ArrayList<>();
    private static final Set<String> BENCHMARKS = new TreeSet<>();
    private static String notes;

    @BeforeAll
    static void read() throws IOException {
        for (String module :
                List.of("log-broker", "state-store", "streams-api", "pipeline", "connectors", "samples", "perf")) {
            for (Path file : javaFiles(ROOT.resolve(module), "/src/main/")) {
                MAIN_SOURCES.add(Files.readString(file));
            }
        }
        for (Path file : javaFiles(Path.of("src"), "Benchmark.java")) {
            BENCHMARKS.add(file.getFileName().toString().replace(".java", ""));
        }
        notes = Files.readString(ROOT.resolve("docs/internals/performance-notes.md"));
    }

    @Test
    void commentsNameExactlyTheBenchmarksThatExist() {
        assertThat(matches(BENCHMARK, MAIN_SOURCES.stream().filter(text -> text.contains("Benchmark"))))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(BENCHMARKS);
    }

    @Test
    void theNotesHaveTheResultsOfEachBenchmark() {
        assertThat(matches(BENCHMARK, Stream.of(notes))).containsExactlyInAnyOrderElementsOf(BENCHMARKS);
    }

    @Test
    void commentsNameSectionsThatExist() {
        List<String> headings = notes.lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("#+ ", ""))
                .toList();
        Stream<String> joined = MAIN_SOURCES.stream()
                .filter(text -> text.contains("performance-notes"))
                .map(text -> CONTINUED_COMMENT.matcher(text).replaceAll(" "));

        assertThat(matches(SECTION, joined)).isNotEmpty().isSubsetOf(headings);
    }

    private static Set<String> matches(Pattern pattern, Stream<String> texts) {
        return texts.flatMap(text -> pattern.matcher(text).results())
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the sources whose path contains a text. Build directories are skipped, because tests may be changing them. */
    private static List<Path> javaFiles(Path directory, String inPath) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> children = Files.list(directory)) {
            for (Path child : children.toList()) {
                String path = child.toString().replace('\\', '/');
                if (path.endsWith(".java") && path.contains(inPath)) {
                    files.add(child);
                } else if (!child.endsWith("target") && Files.isDirectory(child)) {
                    files.addAll(javaFiles(child, inPath));
                }
            }
        }
        return files;
    }
}
