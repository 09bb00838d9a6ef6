package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.streams.dropin.ClassFiles.Member;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the class files of the relocated jars with those of Kafka Streams. */
class ClassFilesIT {
    private static final Path LIST = Path.of("src/test/resources/differences.txt");
    private static final Path FOUND = Path.of("target/differences.txt");
    private static final String ROOT = "org/apache/kafka/streams/";
    private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L((?:org|io)/[\\w$/]+)[;<]");
    private static final int KIND = ClassFile.ACC_INTERFACE | ClassFile.ACC_ENUM;

    private final ClassFiles theirs = new ClassFiles(Library.APACHE.jars());
    private final ClassFiles ours = new ClassFiles(Library.SPLASHDAM.jars());
    private final Set<String> differences = new TreeSet<>();

    ClassFilesIT() throws IOException {}

    @Test
    void differencesAreExactlyThoseOfTheList() throws IOException {
        theirs.all().values().stream()
                .filter(type -> theirs.isApi(ClassFiles.name(type)))
                .forEach(this::compare);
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

    private void compare(ClassModel expected) {
        String name = shortName(ClassFiles.name(expected));
        ClassModel found = ours.all().get(ClassFiles.name(expected));
        if (!ours.isApi(ClassFiles.name(expected))) {
            differences.add(name + " is missing");
            return;
        }
        if ((found.flags().flagsMask() & KIND) != (expected.flags().flagsMask() & KIND)) {
            differences.add(name + " is another kind of type");
        }
        boolean isOpen = isOpen(expected);
        if (isOpen && !isOpen(found)) {
            differences.add(name + " cannot be extended");
        }
        if ((found.flags().flagsMask() & ~expected.flags().flagsMask() & ClassFile.ACC_ABSTRACT) != 0) {
            differences.add(name + " is abstract");
        }
        compareSupertypes(expected, found);
        ClassFiles.declared(expected).forEach(member -> compare(name + "#" + member, member, found, isOpen));
        // An application's implementation would lack these methods.
        ClassFiles.declared(found)
                .filter(member -> member.has(ClassFile.ACC_ABSTRACT)
                        && theirs.resolve(expected, member).isEmpty())
                .forEach(member -> differences.add(name + "#" + member + " is an additional abstract method"));
    }

    private static boolean isOpen(ClassModel type) {
        return !type.flags().has(AccessFlag.FINAL)
                && type.findAttribute(Attributes.permittedSubclasses()).isEmpty();
    }

    private void compareSupertypes(ClassModel expected, ClassModel found) {
        List<String> present = ours.hierarchy(found).map(ClassFiles::name).toList();
        theirs.hierarchy(expected)
                .map(ClassFiles::name)
                .filter(type -> !present.contains(type) && (!type.startsWith(ROOT) || theirs.isApi(type)))
                .forEach(
                        type -> differences.add(shortName(ClassFiles.name(expected)) + " is not a " + shortName(type)));
    }

    private void compare(String name, Member expected, ClassModel type, boolean isOpen) {
        Member found = ours.resolve(type, expected).orElse(null);
        if (found == null) {
            differences.add(name + " is missing");
        } else if (found.has(ClassFile.ACC_STATIC) != expected.has(ClassFile.ACC_STATIC)) {
            differences.add(name + " differs in being static");
        } else if (expected.has(ClassFile.ACC_PUBLIC) && !found.has(ClassFile.ACC_PUBLIC)) {
            differences.add(name + " is not public");
        } else if (isOpen && found.has(ClassFile.ACC_FINAL) && !expected.has(ClassFile.ACC_FINAL)) {
            differences.add(name + " is final");
        } else if (found.has(ClassFile.ACC_ABSTRACT) && !expected.has(ClassFile.ACC_ABSTRACT)) {
            differences.add(name + " is abstract");
        }
    }

    private static String shortName(String name) {
        return name.replace(ROOT, "").replace('/', '.');
    }

    @Test
    void jarsContainEveryClassOfSplashdamThatTheyUse() {
        Set<String> used = new TreeSet<>();
        for (ClassModel type : ours.all().values()) {
            for (PoolEntry constant : type.constantPool()) {
                if (constant instanceof ClassEntry named) {
                    used.add(named.asInternalName());
                } else if (constant instanceof Utf8Entry text) {
                    CLASS_IN_DESCRIPTOR.matcher(text).results().forEach(name -> used.add(name.group(1)));
                }
            }
        }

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
