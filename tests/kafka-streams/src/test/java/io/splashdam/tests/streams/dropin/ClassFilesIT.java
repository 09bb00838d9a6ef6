package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.streams.dropin.ClassFiles.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.ClassNode;

/** Compares the class files of the relocated jars with those of Kafka Streams. */
class ClassFilesIT {
    private static final Path LIST = Path.of("src/test/resources/differences.txt");
    private static final Path FOUND = Path.of("target/differences.txt");
    private static final String ROOT = "org/apache/kafka/streams/";
    private static final int KIND = Opcodes.ACC_INTERFACE | Opcodes.ACC_ENUM;

    private final ClassFiles theirs = new ClassFiles(Library.APACHE.jars());
    private final ClassFiles ours = new ClassFiles(Library.SPLASHDAM.jars());
    private final Set<String> differences = new TreeSet<>();

    ClassFilesIT() throws IOException {}

    @Test
    void differencesAreExactlyThoseOfTheList() throws IOException {
        theirs.all().values().stream().filter(type -> theirs.isApi(type.name)).forEach(this::compare);
        Files.write(FOUND, differences);

        List<String> listed = Files.readAllLines(LIST).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        assertThat(differences.stream().filter(line -> !listed.contains(line)))
                .as("new differences; %s may only become shorter", LIST)
                .isEmpty();
        assertThat(listed.stream().filter(line -> !differences.contains(line)))
                .as("differences that no longer exist; remove them from %s", LIST)
                .isEmpty();
    }

    private void compare(ClassNode expected) {
        String name = shortName(expected.name);
        ClassNode found = ours.all().get(expected.name);
        if (!ours.isApi(expected.name)) {
            differences.add(name + " is missing");
            return;
        }
        if ((found.access & KIND) != (expected.access & KIND)) {
            differences.add(name + " is another kind of type");
        }
        boolean isOpen = (expected.access & Opcodes.ACC_FINAL) == 0 && expected.permittedSubclasses == null;
        if (isOpen && ((found.access & Opcodes.ACC_FINAL) != 0 || found.permittedSubclasses != null)) {
            differences.add(name + " cannot be extended");
        }
        if ((found.access & ~expected.access & Opcodes.ACC_ABSTRACT) != 0) {
            differences.add(name + " is abstract");
        }
        compareSupertypes(expected, found);
        ClassFiles.declared(expected).forEach(member -> compare(name + "#" + member, member, found, isOpen));
        // An application's implementation would lack these methods.
        ClassFiles.declared(found)
                .filter(member -> member.has(Opcodes.ACC_ABSTRACT)
                        && theirs.resolve(expected, member).isEmpty())
                .forEach(member -> differences.add(name + "#" + member + " is an additional abstract method"));
    }

    private void compareSupertypes(ClassNode expected, ClassNode found) {
        List<String> present = ours.hierarchy(found).map(type -> type.name).toList();
        theirs.hierarchy(expected)
                .map(type -> type.name)
                .filter(type -> !present.contains(type) && (!type.startsWith(ROOT) || theirs.isApi(type)))
                .forEach(type -> differences.add(shortName(expected.name) + " is not a " + shortName(type)));
    }

    private void compare(String name, Member expected, ClassNode type, boolean isOpen) {
        Member found = ours.resolve(type, expected).orElse(null);
        if (found == null) {
            differences.add(name + " is missing");
        } else if (found.has(Opcodes.ACC_STATIC) != expected.has(Opcodes.ACC_STATIC)) {
            differences.add(name + " differs in being static");
        } else if (expected.has(Opcodes.ACC_PUBLIC) && !found.has(Opcodes.ACC_PUBLIC)) {
            differences.add(name + " is not public");
        } else if (isOpen && found.has(Opcodes.ACC_FINAL) && !expected.has(Opcodes.ACC_FINAL)) {
            differences.add(name + " is final");
        } else if (found.has(Opcodes.ACC_ABSTRACT) && !expected.has(Opcodes.ACC_ABSTRACT)) {
            differences.add(name + " is abstract");
        }
    }

    private static String shortName(String name) {
        return name.replace(ROOT, "").replace('/', '.');
    }

    @Test
    void jarsContainEveryClassOfSplashdamThatTheyUse() {
        Set<String> used = new TreeSet<>();
        Remapper collector = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                used.add(name);
                return name;
            }
        };
        ours.all().values().forEach(type -> type.accept(new ClassRemapper(new ClassNode(), collector)));

        assertThat(used.stream()
                        .filter(name -> (name.startsWith(ROOT) || name.startsWith("io/splashdam/"))
                                && !ours.all().containsKey(name)))
                .as("classes to add to the filters in kafka-streams/pom.xml")
                .isEmpty();
    }

    /** Otherwise they could not be on one class path with Splashdam's other artifacts. */
    @Test
    void allClassesAreRelocated() {
        assertThat(ours.all().keySet())
                .allMatch(name -> name.startsWith(ROOT) || name.startsWith("io/splashdam/relocated/"));
    }
}
