package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.guide.Examples;
import io.splashdam.app.guide.FrozenExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the Java examples of all user pages, or of those whose path contains the pattern {@code -Dexamples.page}. Also runs the
 * examples that releases have shown.
 */
@Timeout(300)
class ExamplesIT {
    private static final int MIN_SHOWN = 60;
    private static final int MIN_RELEASED = 120;
    private static final String PASSED = "blocks=\\d+ run=\\d+ failed=0\\s*";
    private static final String SELECTED = System.getProperty("examples.page", "");
    private static final String FREEZE = "examples.freeze";
    private static final Path ROOT = Path.of("..");

    /** Has a directory for each release. */
    private static final Path RELEASED = Path.of("src/test/resources/released-examples");

    @TempDir
    private Path directory;

    @Test
    void pagesShowWhatTheirExamplesDo() throws Exception {
        String failures = failures(selected(userPages().stream().map(Path::toString)));

        assertThat(failures).matches(PASSED);
        assertThat(Integer.parseInt(failures.split("[= ]", -1)[3]))
                .isGreaterThanOrEqualTo(SELECTED.isEmpty() ? MIN_SHOWN : 0);
    }

    /** An example that a page still shows is checked by {@link #pagesShowWhatTheirExamplesDo}. */
    @Test
    void examplesOfReleasesKeepWorking() throws Exception {
        assertThat(FrozenExamples.notIn(List.of(), RELEASED)).hasSizeGreaterThan(MIN_RELEASED);
        // Examples of two releases may get the same package, so each release is compiled alone.
        var byRelease = selected(FrozenExamples.notIn(userPages(), RELEASED).stream()).stream()
                .collect(Collectors.groupingBy(example -> Path.of(example).getName(RELEASED.getNameCount())));

        for (List<String> changed : byRelease.values()) {
            assertThat(failures(changed))
                    .as("Programs that follow the pages of a release must keep working (CONTRIBUTING.md)")
                    .matches(PASSED);
        }
    }

    @Test
    void frozenExampleRunsIfItsPageHasChangedItsCodeResultSharedCodeOrFiles() throws Exception {
        String text = """
                <!-- example: shared
                var name = "in.txt";
                -->
                <!-- example: file in.txt -->
                ```
                one
                ```
                ```java
                System.out.print(Files.readString(Path.of(name)));
                ```
                ```output
                one
                ```
                """;
        Path page = Files.writeString(directory.resolve("page.md"), text);
        Path frozen = directory.resolve("frozen");
        FrozenExamples.freeze(List.of(page), directory, frozen);

        Files.writeString(page, "Other prose.\n" + text);
        assertThat(FrozenExamples.notIn(List.of(page), frozen)).isEmpty();
        for (String part : List.of("var name", "```\none", "System.out", "output\none")) {
            Files.writeString(page, text.replace(part, part + "2"));
            assertThat(FrozenExamples.notIn(List.of(page), frozen)).as(part).hasSize(1);
        }
        assertThat(run(FrozenExamples.notIn(List.of(page), frozen))).contains("one\nblocks=1 run=1 failed=0");
    }

    /** Runs once for each release (docs/internals/releasing.md). */
    @Test
    @EnabledIfSystemProperty(named = FREEZE, matches = ".+")
    void freeze() throws Exception {
        Path release = RELEASED.resolve(System.getProperty(FREEZE));
        assertThat(release).as("the examples of a release are never replaced").doesNotExist();

        FrozenExamples.freeze(userPages(), ROOT, release);

        assertThat(FrozenExamples.notIn(userPages(), release)).isEmpty();
    }

    @Test
    void wrongResultsExceptionsWarningsAndOutdatedExcerptsFail() throws Exception {
        assertThat(runPage("""
                ```java
                System.out.println(1);
                ```
                ```output
                2
                ```
                ```java
                var builder = new StreamsBuilder();
                builder.stream("in", Consumed.of(String.class)).to("out");
                ```
                ```records
                in a: b
                ```
                <!-- example: silent -->
                ```java
                List.of().get(0);
                ```
                <!-- example: silent -->
                ```java
                org.slf4j.LoggerFactory.getLogger("any").warn("look");
                ```
                <!-- example: from page.md -->
                ```java
                gone();
                ```
                """)).contains("→ out a: b", "blocks=5 run=4 failed=5");
    }

    @Test
    void commandsGetTheirArgumentsAndFailWithOtherOutput() throws Exception {
        assertThat(runPage("""
                ```java
                public class Echo {
                    public static void main(String[] args) { System.out.println(args[0]); }
                }
                ```
                <!-- example: commands -->
                ```console
                $ java Echo.java --here
                --here
                $ java Echo.java there
                elsewhere
                ```
                """)).contains("--here\n$ java Echo.java there\nthere\nFAILED", "failed=1");
    }

    @Test
    void blockThatWouldNotBeCheckedIsRefused() throws Exception {
        assertThat(runPage("```java\n```\n```recods\n```\n")).contains("show its output or records");
        assertThat(runPage("```jav\n```\n```output\n```\n")).contains("follows no block of Java");
        assertThat(runPage("> ```java\n> ```\n")).contains("begin each block of Java");
    }

    private static List<Path> userPages() throws IOException {
        try (var files = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(Stream.of(ROOT.resolve("README.md")), files)
                    .filter(page -> page.toString().endsWith(".md"))
                    .filter(page -> !page.toString().matches(".*/(internals|node_modules)/.*"))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> selected(Stream<String> pages) {
        return pages.filter(page -> page.matches(".*(" + SELECTED + ").*")).toList();
    }

    /** Runs examples, and returns the failed ones with the end of the report. */
    private String failures(List<String> pages) throws Exception {
        String report = run(pages);
        // The last part has the counts, the errors of the compiler, or the example that hangs.
        String failures = Stream.of(report.split("(?m)^(?=== |blocks=)"))
                .filter(part -> part.contains("FAILED") || report.endsWith(part))
                .collect(Collectors.joining());
        System.out.print(failures);
        return failures;
    }

    private String runPage(String text) throws Exception {
        return run(List.of(Files.writeString(directory.resolve("page.md"), text).toString()));
    }

    private String run(List<String> pages) throws Exception {
        Path scratch = Files.createTempDirectory(directory, "run");
        Path report = scratch.resolve("report");
        Process process = Examples.process(pages, scratch)
                .redirectErrorStream(true)
                .redirectOutput(report.toFile())
                .start();
        try {
            process.waitFor(200, TimeUnit.SECONDS);
        } finally {
            process.destroyForcibly().waitFor();
        }
        return Files.readString(report);
    }
}
