package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.streams.dropin.ClassFiles.Member;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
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

        for (ClassModel type : new ClassFiles(jars).all().values()) {
            type.methods().forEach(method -> method.code().ifPresent(code -> code.forEach(this::check)));
        }

        assertThat(missing).isEmpty();
    }

    private void check(CodeElement instruction) {
        switch (instruction) {
            case InvokeInstruction call -> checkMember(call.method());
            case FieldInstruction access -> checkMember(access.field());
            case NewObjectInstruction creation -> checkClass(creation.className());
            case NewReferenceArrayInstruction array -> checkClass(array.componentType());
            case TypeCheckInstruction test -> checkClass(test.type());
            default -> {}
        }
    }

    private void checkClass(ClassEntry type) {
        String name = type.asInternalName();
        if (theirs.all().containsKey(name) && !ours.all().containsKey(name)) {
            missing.add(name);
        }
    }

    private void checkMember(MemberRefEntry reference) {
        String owner = reference.owner().asInternalName();
        Member member = new Member(reference.name(), reference.type(), 0);
        ClassModel expected = theirs.all().get(owner);
        ClassModel found = ours.all().get(owner);
        if (expected != null
                && theirs.resolve(expected, member).isPresent()
                && (found == null || ours.resolve(found, member).isEmpty())) {
            missing.add(owner + "#" + member);
        }
    }
}
