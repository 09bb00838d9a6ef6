package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the recipe for Kotlin, and a program with more kinds of classes, with the compiler of Kotlin, and runs them. */
@Tag("soak")
@Timeout(600)
class KotlinIT {
    private static final Path RECIPE = Path.of("../docs/guides/recipes/kotlin.md");
    private static final Path KOTLIN_JARS = Path.of("../tests/programs/kotlin/target/lib");
    private static final String[] WITH_MODULE = {"kotlin-stdlib", "kotlin-reflect", "jackson-module-kotlin"};

    @TempDir
    static Path directory;

    @BeforeAll
    @Timeout(600)
    static void compile() throws Exception {
        Files.writeString(directory.resolve("Recipe.kt"), block("kotlin"));
        Files.writeString(directory.resolve("games.csv"), block("csv"));
        Files.copy(Path.of("src/test/resources/kotlin/Values.kt"), directory.resolve("Values.kt"));
        List<String> arguments = new ArrayList<>(List.of("org.jetbrains.kotlin.cli.jvm.K2JVMCompiler"));
        arguments.addAll(List.of("-no-stdlib", "-no-reflect", "-jvm-target", "25", "-cp", classPath("kotlin-stdlib")));
        arguments.addAll(List.of("-d", "classes", "Recipe.kt", "Values.kt"));

        assertThat(java(jars(""), arguments)).doesNotContain("error:", "Exception");
    }

    @Test
    void theRecipeWritesWhatThePageShows() throws Exception {
        assertThat(java(classPath(WITH_MODULE), List.of("RecipeKt"))).contains("source.games: 4 read");
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("scores.db"));
                var sql = database.createStatement();
                var rows = sql.executeQuery("SELECT player || '|' || scores FROM best ORDER BY player")) {
            StringBuilder text = new StringBuilder();
            while (rows.next()) {
                text.append(rows.getString(1)).append('\n');
            }
            assertThat(text.toString()).isEqualTo(block("text"));
        }
    }

    @Test
    void dataClassesPassStoresRepartitioningsAndTopics() throws Exception {
        assertThat(java(classPath(WITH_MODULE), List.of("values.ValuesKt"))).endsWith("[13, 12, 11] of 14\n");
    }

    @Test
    void withoutTheModuleTheErrorNamesIt() throws Exception {
        assertThat(java(classPath("kotlin-stdlib"), List.of("values.ValuesKt")))
                .contains("add the dependency tools.jackson.module:jackson-module-kotlin");
    }

    private static String block(String language) throws IOException {
        Matcher block = Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(Files.readString(RECIPE));
        assertThat(block.find()).as("a block of %s", language).isTrue();
        return block.group(1);
    }

    private static String classPath(String... kotlinJars) throws IOException {
        return String.join(File.pathSeparator, "classes", jars(kotlinJars), System.getProperty("java.class.path"));
    }

    private static String jars(String... prefixes) throws IOException {
        try (Stream<Path> all = Files.list(KOTLIN_JARS)) {
            return all.filter(jar ->
                            Stream.of(prefixes).anyMatch(jar.getFileName().toString()::startsWith))
                    .map(jar -> jar.toAbsolutePath().toString())
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    /** Returns what a program prints, including its errors. */
    private static String java(String classPath, List<String> arguments) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath));
        command.addAll(arguments);
        Path output = Files.createTempFile(directory, "output", ".txt");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(500, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }
        return Files.readString(output);
    }
}
