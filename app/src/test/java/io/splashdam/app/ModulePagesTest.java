package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the packages that the README of a module describes with those of its main sources. */
class ModulePagesTest {
    private static final Pattern ROW = Pattern.compile("^\\| `([a-z.]+)` \\|", Pattern.MULTILINE);

    @ParameterizedTest
    @CsvSource({
        "log-broker/core, broker",
        "log-broker/server, server",
        "log-broker/kraft, kraft",
        "state-store, state",
        "streams-api, streams",
        "pipeline, pipeline",
        "connectors, connect",
        "perf, perf",
        "app, app"
    })
    void aModuleHasOneRootPackageAndDescribesAllBelowIt(String module, String root) throws IOException {
        Path sources = Path.of("..", module, "src/main/java/io/splashdam");
        String page = Files.readString(Path.of("..", module, "README.md"));
        List<String> described = ROW.matcher(page.substring(page.indexOf("## Packages")))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(described)
                .as("the table of packages in %s/README.md", module)
                .containsExactlyInAnyOrderElementsOf(packages(sources, sources.resolve(root)));
    }

    private static List<String> packages(Path sources, Path root) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(file -> root.relativize(file.getParent()).toString().replace(File.separatorChar, '.'))
                    .map(name -> name.isEmpty() ? "." : name)
                    .distinct()
                    .toList();
        }
    }
}
