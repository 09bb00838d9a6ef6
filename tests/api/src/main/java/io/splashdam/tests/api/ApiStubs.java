package io.splashdam.tests.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/** Writes the classes of the public API, without code and hidden members, to the jar that the argument names. */
public final class ApiStubs {
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private ApiStubs() {}

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        Map<String, Class<?>> files = new TreeMap<>();
        PublicApi.classes().forEach(type -> add(type, files));
        try (var jar = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[0])))) {
            for (Map.Entry<String, Class<?>> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(FIXED_TIME);
                jar.putNextEntry(entry);
                try (InputStream classFile = file.getValue().getResourceAsStream("/" + file.getKey())) {
                    jar.write(stub(classFile));
                }
            }
        }
    }

    /** Adds a class, and the hidden supertypes whose members it inherits. */
    private static void add(Class<?> type, Map<String, Class<?>> files) {
        files.put(type.getName().replace('.', '/') + ".class", type);
        PublicApi.hiddenSupertypes(type).forEach(supertype -> add(supertype, files));
    }

    private static byte[] stub(InputStream classFile) throws IOException {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        type.fields.removeIf(field -> !PublicApi.isVisible(field.access));
        type.methods.removeIf(method -> !PublicApi.isVisible(method.access));
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }
}
