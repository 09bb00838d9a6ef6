package io.splashdam.pipeline.internal.fingerprint;

import static io.splashdam.pipeline.internal.fingerprint.Programs.compile;
import static io.splashdam.pipeline.internal.fingerprint.Programs.hashes;
import static io.splashdam.pipeline.internal.fingerprint.Programs.source;
import static io.splashdam.pipeline.internal.fingerprint.Programs.topologies;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.splashdam.streams.Topology;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Edits the program in {@code Trips.txt}, and checks which of its applications get another hash. */
class CodeFingerprintTest {
    private static final String ALL = "bean bills choice first limits ranks second";

    /** @param changed the applications that must notice it, in alphabetical order */
    record Edit(String before, String after, String changed) {}

    private static final List<Edit> EDITS = List.of(
            // Code
            new Edit("getHour() > 6", "getHour() > 7", "ranks"),
            new Edit("getHour() > 6", "getHour() >= 6", "ranks"),
            new Edit("toll - 1", "1 - toll", "bills"),
            new Edit("case CASH ->", "case CARD ->", "bills"),
            new Edit("\"Bodo\"", "\"Alta\"", "bills"),
            new Edit("return 1.5", "return 1.6", "bills"),
            new Edit("Math.rint", "Math.floor", "bills"),
            new Edit("\"in \"", "\"at \"", "first"),
            new Edit("/ 60", "/ 61", "second"),
            new Edit("< 500", "< 600", "limits"),
            new Edit("count * bonus", "count / bonus", "ranks"),
            new Edit("\"labels\"", "\"names\"", "first"),
            new Edit(".to(\"bills\")", ".peek((id, bill) -> {}).to(\"bills\")", "bills"),
            new Edit(".filter(isPlausible)", ".filterNot(isPlausible)", "limits"),
            // Static fields
            new Edit("Europe/Oslo", "Europe/Rome", "ranks"),
            new Edit("\"b\", \"c\"", "\"b\"", "bills"),
            new Edit("surcharge = 4", "surcharge = 5", "bills"),
            new Edit("surcharge = 4;", "surcharge = 4; TOLLS.put(\"Alta\", 1.0);", "bills"),
            // Classes
            new Edit("\"sum\"", "\"amount\"", "bills"),
            new Edit("double total", "double total, int... parts", "bills"),
            new Edit("Stop(String name)", "Stop(String title)", ALL),
            new Edit("CASH, CARD", "CASH, CARD, FREE", ALL),
            // Values
            new Edit("rate = 0.25", "rate = 0.3", "bills"),
            new Edit("places = 3", "places = 5", "ranks"),
            new Edit("ofHours(1)", "ofHours(2)", "ranks"),
            new Edit("bonus = 1.25", "bonus = -1", "ranks"),
            new Edit("9.90", "9.95", "limits"),
            new Edit("O.*", "B.*", "limits"),
            new Edit("ofMinutes(5)", "ofMinutes(6)", "limits"),
            new Edit("\"Bergen\", 7", "\"Bergen\", 8", "limits"),
            new Edit("setMinFare(10)", "setMinFare(11)", "bean"),
            new Edit("Settings(true", "Settings(false", "choice"),
            // No effect
            new Edit(";\n", "; // A comment\n\n", ""),
            new Edit("toll", "charge", ""),
            new Edit("fee(", "extra(", ""),
            new Edit("SKIPPED", "IGNORED", ""),
            new Edit("String sinkFolder = \"out\";", "long rows = 2; Runnable sink = () -> {};", ""),
            new Edit("enum Payment", "record Unused(int number) {} enum Payment", ""),
            new Edit("secret", "other", ""),
            new Edit("jdbc:one", "jdbc:two", ""),
            new Edit("bean.url =", "bean.calls = 9; bean.url =", ""));

    @TempDir
    static Path directory;

    private static String program;
    private static Map<String, String> original;

    /** Each version has its own package, so that one run of the compiler is enough. */
    @BeforeAll
    static void compileAllVersions() throws Exception {
        program = source("Trips.txt");
        Map<String, String> versions = new TreeMap<>(Map.of("original", program));
        for (Edit edit : EDITS) {
            assertThat(program).contains(edit.before);
            versions.put("edit" + EDITS.indexOf(edit), program.replace(edit.before, edit.after));
        }
        compile(directory, versions);
        original = hashes(directory, "original");
    }

    static List<Edit> edits() {
        return EDITS;
    }

    @ParameterizedTest
    @MethodSource("edits")
    void editIsNoticedOnlyInItsApplications(Edit edit) throws Exception {
        Map<String, String> edited = hashes(directory, "edit" + EDITS.indexOf(edit));

        edited.entrySet().removeAll(original.entrySet());

        assertThat(String.join(" ", edited.keySet())).as("%s", edit).isEqualTo(edit.changed);
    }

    @Test
    void codeBehindMethodHandlesAndInterfacesCounts(@TempDir Path other) throws Exception {
        String handles = source("Handles.txt");
        String unchanged = handles.replace("FACTOR", "7");
        compile(other, Map.of("first", unchanged, "same", unchanged, "edited", handles.replace("FACTOR", "8")));
        Map<String, String> first = hashes(other, "first");

        Map<String, String> unnoticed = hashes(other, "edited");
        unnoticed.entrySet().retainAll(first.entrySet());

        assertThat(unnoticed.keySet()).isEmpty();
        assertThat(hashes(other, "same")).isEqualTo(first);
    }

    @Test
    void debugInformationIsIgnored(@TempDir Path other) throws Exception {
        compile(other, Map.of("original", program), "-g", "-parameters");

        assertThat(hashes(other, "original")).isEqualTo(original);
    }

    @Test
    void programWithoutLineNumbersIsHashed(@TempDir Path other) throws Exception {
        compile(other, Map.of("original", program, "edited", program.replace("/ 60", "/ 61")), "-g:none");

        assertThat(hashes(other, "edited").get("second"))
                .isNotEqualTo(hashes(other, "original").get("second"));
    }

    @Test
    void jarHasTheHashesOfItsFolder(@TempDir Path other) throws Exception {
        Path jar = other.resolve("my trips.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                Stream<Path> files = Files.list(directory.resolve("original"))) {
            for (Path file : files.toList()) {
                out.putNextEntry(new JarEntry("original/" + file.getFileName()));
                Files.copy(file, out);
            }
        }

        assertThat(hashes(jar, "original")).isEqualTo(original);
    }

    @Test
    void classFileOfALaterJavaIsHashedAndAMissingOneIsUnknown(@TempDir Path other) throws Exception {
        compile(other, Map.of("original", program));
        try (var loader =
                new URLClassLoader(new URL[] {other.toUri().toURL()}, getClass().getClassLoader())) {
            Topology bills = topologies(loader, "original").get("bills");
            Path file = other.resolve("original/Trips.class");
            byte[] bytes = Files.readAllBytes(file);
            bytes[7] = 120;

            Files.write(file, bytes);
            assertThat(CodeFingerprint.of(bills)).contains(original.get("bills"));

            Files.delete(file);
            assertThat(CodeFingerprint.of(bills)).isEmpty();
        }
    }

    record Row(String city, List<Cell> cells) {}

    record RenamedRow(String city, List<Cell> cells) {}

    record OtherField(String town, List<Cell> cells) {}

    record OtherElement(String city, List<WideCell> cells) {}

    record Annotated(@JsonProperty("town") String city, List<Cell> cells) {}

    record Cell(int value) {}

    record WideCell(long value) {}

    @Test
    void classIsHashedByItsContentsAndNotByItsName() {
        assertThat(CodeFingerprint.of(Row.class)).isPresent().isEqualTo(CodeFingerprint.of(RenamedRow.class));
        assertThat(Stream.of(
                                Row.class,
                                OtherField.class,
                                OtherElement.class,
                                Annotated.class,
                                String.class,
                                Long.class,
                                byte[].class)
                        .map(type -> CodeFingerprint.of(type).orElseThrow()))
                .doesNotHaveDuplicates();
    }
}
