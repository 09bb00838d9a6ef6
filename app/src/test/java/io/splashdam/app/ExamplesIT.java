package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.guide.Examples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Java examples of all user pages, or of those whose path contains the pattern {@code -Dexamples.page}. */
@Timeout(300)
class ExamplesIT {
    private static final int MIN_EXAMPLES = 120;

    @TempDir
    private Path directory;

    @Test
    void pagesShowWhatTheirExamplesDo() throws Exception {
        String selected = System.getProperty("examples.page", "");
        try (var files = Files.walk(Path.of("../docs"))) {
            String report = run(Stream.concat(Stream.of("../README.md"), files.map(Path::toString))
                    .filter(page -> page.endsWith(".md") && !page.matches(".*/(adr|internals|node_modules)/.*"))
                    .filter(page -> page.matches(".*(" + selected + ").*"))
                    .sorted()
                    .toList());

            // The last part has the counts, the errors of the compiler, or the example that hangs.
            String failures = Stream.of(report.split("(?m)^(?=== |blocks=)"))
                    .filter(part -> part.contains("FAILED") || report.endsWith(part))
                    .collect(Collectors.joining());
            System.out.print(failures);
            assertThat(failures).matches("blocks=\\d+ run=\\d+ failed=0\\s*");
            assertThat(Integer.parseInt(failures.split("[= ]", -1)[3]))
                    .isGreaterThanOrEqualTo(selected.isEmpty() ? MIN_EXAMPLES : 0);
        }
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
