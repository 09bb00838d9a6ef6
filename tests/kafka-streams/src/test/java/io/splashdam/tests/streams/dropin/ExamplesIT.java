package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.constant.ConstantDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the programs of {@code kafka-streams-examples}, which Apache has compiled. */
class ExamplesIT {
    /** The address that the programs contain. It is changed in their class files. */
    private static final String ADDRESS = "localhost:9092";

    /** One program ends after this time, whether it has finished its work or not. This is changed too, and nothing else. */
    private static final Long RUN_TIME_MS = 5_000L;

    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource(names = "WORD_COUNT")
    void runsOnSplashdam(Example example) throws Exception {
        onSplashdam(example, Library.SPLASHDAM);
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WORD_COUNT")
    void alsoRunsOnSplashdam(Example example) throws Exception {
        onSplashdam(example, Library.SPLASHDAM);
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource
    void hasTheSameOutputWithKafkaStreams(Example example) throws Exception {
        onSplashdam(example, Library.APACHE);
    }

    @Tag("soak")
    @Test
    void allRunOnApacheKafka() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(Files.createDirectories(temp.resolve("kafka")))) {
            for (Example example : Example.values()) {
                run(example, Library.SPLASHDAM, new Topics(kafka.bootstrap()));
            }
        }
    }

    @Test
    void refusesToRunBesideApachesJar() throws Exception {
        List<Path> classPath = new ArrayList<>(Library.SPLASHDAM.classPath());
        classPath.addAll(Library.APACHE.jars());

        try (Program program = new Program(classPath, temp, Example.PIPE.mainClass)) {
            assertThat(program.awaitEnd()).isNotZero();
            assertThat(program.output()).contains("exclude org.apache.kafka:kafka-streams");
        }
    }

    private void onSplashdam(Example example, Library library) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            run(example, library, new Topics(splashdam.listen(0)));
        }
    }

    private void run(Example example, Library library, Topics topics) throws Exception {
        Path directory = temp.resolve(example.name());
        List<String> names = Stream.concat(
                        example.input.stream().map(ProducerRecord::topic), Stream.of(example.outputTopic))
                .distinct()
                .toList();
        topics.create(names);
        topics.write(example.input);
        List<Path> classPath = new ArrayList<>(library.classPath());
        classPath.add(0, adapted(example, topics.bootstrap(), directory.resolve("classes")));
        try (Program program = new Program(classPath, directory, example.mainClass)) {
            assertThat(topics.read(example.outputTopic, example.output.size(), program))
                    .as("%s, whose log is:%n%s", example, program.output())
                    .isEqualTo(example.output);
        }
        topics.delete(names);
    }

    private static Path adapted(Example example, String bootstrap, Path classes) throws IOException {
        Map<ConstantDesc, ConstantDesc> replacements = example == Example.PAGE_VIEW_UNTYPED
                ? Map.of(ADDRESS, bootstrap, RUN_TIME_MS, Long.MAX_VALUE)
                : Map.of(ADDRESS, bootstrap);
        ClassTransform constants = ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof LoadConstantInstruction load && replacements.containsKey(load.constantValue())) {
                code.ldc(replacements.get(load.constantValue()));
            } else {
                code.with(element);
            }
        });
        String name = example.mainClass.replace('.', '/');
        Path file = classes.resolve(name + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, ClassFile.of().transformClass(ClassFiles.fromClassPath(name), constants));
        return classes;
    }
}
