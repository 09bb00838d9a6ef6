package io.splashdam.shaded.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.shaded.kafka.common.protocol.ApiKeys;
import io.splashdam.shaded.kafka.raft.RaftClient;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Compares the relocated classes in this repository with the release of Apache Kafka on Maven Central. The jars in
 * {@code log-broker/kafka-relocated} therefore contain nothing that is not Kafka's, and cannot be older than {@code kafka.version}.
 */
class RelocatedClassesTest {
    @Test
    void noClassIsInBothJars() throws IOException, URISyntaxException {
        try (var codec = jarOf(ApiKeys.class);
                var quorum = jarOf(RaftClient.class)) {
            assertThat(quorum.stream().map(JarEntry::getName))
                    .noneMatch(name -> name.endsWith(".class") && codec.getEntry(name) != null);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ApiKeys.class, RaftClient.class})
    void everyRelocatedClassIsTheOneOfKafkasRelease(Class<?> inJar) throws IOException, URISyntaxException {
        List<String> different = new ArrayList<>();
        int compared = 0;
        try (var relocated = jarOf(inJar)) {
            for (JarEntry entry : Collections.list(relocated.entries())) {
                if (!entry.getName().endsWith(".class")) continue;
                URL original = inJar.getClassLoader().getResource(Relocation.UNDO.map(entry.getName()));
                if (original == null || !Arrays.equals(relocate(original), copy(relocated, entry))) {
                    different.add(entry.getName());
                }
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(900);
        assertThat(different)
                .as("classes that differ from kafka.version of the root pom.xml;"
                        + " log-broker/kafka-relocated/README.md says how to renew them")
                .isEmpty();
    }

    private static JarFile jarOf(Class<?> type) throws IOException, URISyntaxException {
        return new JarFile(new File(
                type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    private static byte[] relocate(URL original) throws IOException {
        var writer = new ClassWriter(0);
        return rewrite(original.openStream(), writer, new ClassRemapper(writer, Relocation.DO));
    }

    /** Writes a class as it is. The constants of both classes are then in the same order. */
    private static byte[] copy(JarFile jar, JarEntry entry) throws IOException {
        var writer = new ClassWriter(0);
        return rewrite(jar.getInputStream(entry), writer, writer);
    }

    private static byte[] rewrite(InputStream bytes, ClassWriter writer, ClassVisitor visitor) throws IOException {
        try (bytes) {
            new ClassReader(bytes).accept(visitor, ClassReader.EXPAND_FRAMES);
        }
        return writer.toByteArray();
    }

    /** Renames packages in names of classes, and in strings that begin with such a name. */
    private static final class Relocation extends Remapper {
        static final Relocation DO = new Relocation("org/apache/kafka", "io/splashdam/shaded/kafka");
        static final Relocation UNDO = new Relocation("io/splashdam/shaded/kafka", "org/apache/kafka");

        private final String from;
        private final String to;

        private Relocation(String from, String to) {
            super(Opcodes.ASM9);
            this.from = from;
            this.to = to;
        }

        @Override
        public String map(String internalName) {
            return internalName.startsWith(from) ? to + internalName.substring(from.length()) : internalName;
        }

        @Override
        public Object mapValue(Object value) {
            if (!(value instanceof String text)) return super.mapValue(value);
            String dotted = from.replace('/', '.');
            return text.startsWith(dotted) ? to.replace('/', '.') + text.substring(dotted.length()) : map(text);
        }
    }
}
