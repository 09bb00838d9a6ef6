package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.streams.dropin.ClassFiles.Member;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Checks that libraries find every class and member of Kafka Streams that their code uses, also the internal ones. */
@Tag("soak")
class LibrariesIT {
    private final ClassFiles theirs = new ClassFiles(Library.APACHE.jars());
    private final ClassFiles ours = new ClassFiles(Library.SPLASHDAM.jars());
    private final Set<String> missing = new TreeSet<>();

    LibrariesIT() throws IOException {}

    @ParameterizedTest
    @CsvSource({
        "target/libraries, kafka-streams-scala*",
        "target/libraries, fluent-kafka-streams-tests*",
        "target/libraries, kafka-streams-utils*",
        "../frameworks/boot3/target/lib, spring-kafka*",
        "../frameworks/cloud-stream/target/lib, spring-kafka*",
        "../frameworks/cloud-stream/target/lib, spring-cloud-stream-binder-kafka-streams*",
        "../frameworks/cloud-stream/target/lib, micrometer-core*",
        "../frameworks/quarkus/target/quarkus-app/lib/main, *quarkus-kafka-streams*"
    })
    void everyReferenceIsResolved(Path directory, String glob) throws IOException {
        List<Path> jars = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, glob)) {
            found.forEach(jars::add);
        }
        assertThat(jars).hasSize(1);

        for (ClassNode type : new ClassFiles(jars).all().values()) {
            type.methods.forEach(method -> method.instructions.forEach(this::check));
        }

        assertThat(missing).isEmpty();
    }

    private void check(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            check(call.owner, new Member(call.name, call.desc, 0));
        } else if (instruction instanceof FieldInsnNode access) {
            check(access.owner, new Member(access.name, access.desc, 0));
        } else if (instruction instanceof TypeInsnNode use
                && theirs.all().containsKey(use.desc)
                && !ours.all().containsKey(use.desc)) {
            missing.add(use.desc);
        }
    }

    private void check(String owner, Member member) {
        ClassNode expected = theirs.all().get(owner);
        ClassNode found = ours.all().get(owner);
        if (expected != null
                && theirs.resolve(expected, member).isPresent()
                && (found == null || ours.resolve(found, member).isEmpty())) {
            missing.add(owner + "#" + member);
        }
    }
}
