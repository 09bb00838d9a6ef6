package io.splashdam.app;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the direction of the dependencies between the modules, which are named by their root packages. It reads only the names in
 * the constant pools, because ArchUnit needs half a minute to import all modules.
 */
class ModulesTest {
    /** The modules that each module may use. */
    private static final Map<String, Set<String>> BELOW = Map.ofEntries(
            entry("broker", Set.of()),
            entry("state", Set.of()),
            entry("http", Set.of()),
            entry("server", Set.of("broker")),
            entry("kraft", Set.of("broker", "server")),
            entry("shell", Set.of("broker", "http")),
            entry("streams", Set.of("broker", "state", "http")),
            entry("schemas", Set.of("http", "streams", "broker")),
            entry("registry", Set.of("broker", "schemas", "http")),
            entry("console", Set.of("broker", "schemas")),
            entry("pipeline", Set.of("broker", "state", "streams", "schemas", "shell")),
            entry("connect", Set.of("broker", "state", "streams", "http", "pipeline")),
            entry("parquet", Set.of("pipeline", "connect")),
            entry("s3", Set.of("broker")));

    /** These may use all modules, but no other module may use {@code app}. */
    private static final Set<String> ON_TOP = Set.of("samples", "perf", "app");

    private static final List<String> MODULES =
            Stream.concat(BELOW.keySet().stream(), ON_TOP.stream()).toList();
    private static final Pattern CLASS_NAME =
            Pattern.compile("io/splashdam/(" + String.join("|", MODULES) + ")/[\\w/]+");

    /** Has the modules that each module uses, each with one example. */
    private final Map<String, Map<String, String>> uses = new TreeMap<>();

    @Test
    void modulesDependOnlyOnThoseBelowThem() throws IOException {
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.endsWith("classes") && !entry.endsWith("test-classes")) {
                read(Path.of(entry));
            } else if (entry.endsWith(".jar") && !entry.endsWith("-tests.jar")) {
                try (FileSystem jar = FileSystems.newFileSystem(Path.of(entry))) {
                    read(jar.getPath("/"));
                }
            }
        }

        Set<String> violations = new TreeSet<>();
        uses.forEach((module, used) -> used.forEach((other, example) -> {
            if (!mayUse(module, other)) {
                violations.add(example);
            }
        }));
        assertThat(violations).isEmpty();
        assertThat(uses).containsOnlyKeys(MODULES);
        assertThat(uses.get("pipeline")).containsKey("streams");
    }

    private static boolean mayUse(String module, String other) {
        return module.equals(other)
                || (ON_TOP.contains(module)
                        ? !other.equals("app")
                        : BELOW.get(module).contains(other));
    }

    private void read(Path root) throws IOException {
        for (String module : MODULES) {
            Path directory = root.resolve("io/splashdam/" + module);
            if (Files.isDirectory(directory)) {
                try (Stream<Path> files = Files.walk(directory)) {
                    for (Path file : files.filter(ModulesTest::isOwnClass).toList()) {
                        read(module, file);
                    }
                }
            }
        }
    }

    private static boolean isOwnClass(Path file) {
        return file.toString().endsWith(".class") && !file.toString().contains("/shaded/");
    }

    private void read(String module, Path file) throws IOException {
        Map<String, String> used = uses.computeIfAbsent(module, _ -> new TreeMap<>());
        for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
            if (entry instanceof Utf8Entry text) {
                CLASS_NAME
                        .matcher(text.stringValue())
                        .results()
                        .forEach(name -> used.putIfAbsent(name.group(1), file + " uses " + name.group()));
            }
        }
    }
}
