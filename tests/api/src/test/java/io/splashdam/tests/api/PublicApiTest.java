package io.splashdam.tests.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the border of the public API. */
class PublicApiTest {
    private static final Path ROOT = Path.of("../..");

    /** The public signatures of Kafka Streams contain these internal types, and ours must have the same descriptors. */
    private static final Set<String> EXPOSED_BY_KAFKA = Set.of(
            "io.splashdam.streams.kstream.internals.TimeWindow",
            "io.splashdam.streams.kstream.internals.UnlimitedWindow",
            "io.splashdam.streams.state.internals.StateStoreProvider");

    private static final Pattern OWN_TYPE = Pattern.compile("io\\.splashdam\\.([a-z]\\w*\\.)*([A-Z]\\w*|\\*)");

    @Test
    void eachEntryIsOnTheClassPath() throws Exception {
        List<String> found = PublicApi.classes().stream()
                .flatMap(type -> Stream.of(type.getName(), type.getPackageName()))
                .toList();

        assertThat(found).containsAll(PublicApi.ENTRIES);
    }

    @Test
    void signaturesContainNoInternalTypes() throws Exception {
        Set<String> violations = new TreeSet<>();
        for (Class<?> type : PublicApi.classes()) {
            for (String signature : signatures(type)) {
                internalTypes(signature)
                        .filter(name -> !EXPOSED_BY_KAFKA.contains(name))
                        .forEach(name -> violations.add("\n" + name + " in " + signature));
            }
        }

        assertThat(violations)
                .as("Internal types in public signatures. Make the member package-private, use a public type, or"
                        + " return the object from unwrap; see tests/api/README.md")
                .isEmpty();
    }

    @Test
    void samplesAndDocumentationImportOnlyThePublicApi() throws IOException {
        Set<String> violations = new TreeSet<>();
        for (Path file : PublicApi.files(ROOT, "README.md", "docs", "samples")) {
            if (file.toString().matches(".*\\.(java|md)")
                    && !file.toString().matches(".*[/\\\\](target|node_modules)[/\\\\].*")) {
                Files.readAllLines(file).stream()
                        .filter(line -> line.strip().startsWith("import "))
                        .flatMap(PublicApiTest::internalTypes)
                        .filter(name -> !name.startsWith("io.splashdam.samples."))
                        .forEach(name -> violations.add(ROOT.relativize(file) + " imports " + name));
            }
        }

        assertThat(violations).as("Imports from outside the public API").isEmpty();
    }

    @Test
    void theDocumentationListsThePublicApi() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/start/library.md"));
        String section = page.substring(page.indexOf("## The public API")).split("\n## ", 2)[0];

        Stream<String> listed = section.lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(row -> Pattern.compile("`([\\w.]+)`").matcher(row).results())
                .map(name -> "io.splashdam." + name.group(1));

        assertThat(listed).containsExactlyInAnyOrderElementsOf(PublicApi.ENTRIES);
    }

    private static Stream<String> internalTypes(String text) {
        return OWN_TYPE.matcher(text).results().map(MatchResult::group).filter(name -> !PublicApi.contains(name));
    }

    /** Returns the declarations that a user of a class sees, including those that it inherits from hidden supertypes. */
    private static List<String> signatures(Class<?> type) {
        List<String> all = new ArrayList<>();
        all.add(annotations(type) + type.toGenericString() + " extends " + type.getGenericSuperclass() + " implements "
                + Arrays.toString(type.getGenericInterfaces()));
        Stream.<Executable[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .filter(method -> PublicApi.isVisible(method.getModifiers()) && !method.isSynthetic())
                .forEach(method -> all.add(annotations(method)
                        + method.toGenericString()
                        + Arrays.deepToString(method.getParameterAnnotations()).replaceAll("[\\[\\], ]+", " ")));
        for (Field field : type.getDeclaredFields()) {
            if (PublicApi.isVisible(field.getModifiers())) {
                all.add(annotations(field) + field.toGenericString());
            }
        }
        PublicApi.hiddenSupertypes(type).forEach(hidden -> all.addAll(signatures(hidden)));
        return all;
    }

    private static String annotations(AnnotatedElement element) {
        return element.getAnnotations().length == 0 ? "" : Arrays.toString(element.getAnnotations()) + " ";
    }
}
