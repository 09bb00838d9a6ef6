package io.splashdam.tests.streams.dropin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InnerClassNode;

/** Holds the classes of some jars, and resolves their members as the JVM does. */
final class ClassFiles {
    private final Map<String, ClassNode> classes = new TreeMap<>();

    /** A field or a method. */
    record Member(String name, String descriptor, int access) {
        boolean has(int flag) {
            return (access & flag) != 0;
        }

        @Override
        public String toString() {
            if (!descriptor.startsWith("(")) {
                return name;
            }
            return name
                    + Stream.of(Type.getArgumentTypes(descriptor))
                            .map(type -> type.getClassName().replaceAll(".*\\.", ""))
                            .collect(Collectors.joining(", ", "(", ")"));
        }
    }

    ClassFiles(List<Path> jars) throws IOException {
        for (Path path : jars) {
            try (JarFile jar = new JarFile(path.toFile())) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (entry.getName().endsWith(".class")) {
                        ClassNode type = read(jar.getInputStream(entry));
                        classes.put(type.name, type);
                    }
                }
            }
        }
    }

    private static ClassNode read(InputStream bytes) throws IOException {
        try (bytes) {
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(type, 0);
            return type;
        }
    }

    Map<String, ClassNode> all() {
        return classes;
    }

    /** Returns true if a class is public, is not internal, and is not nested in a class that is one of these. */
    boolean isApi(String name) {
        ClassNode type = classes.get(name);
        if (type == null || name.contains("/internals/")) {
            return false;
        }
        for (InnerClassNode inner : type.innerClasses) {
            if (inner.name.equals(name)) {
                return (inner.access & Opcodes.ACC_PUBLIC) != 0 && inner.outerName != null && isApi(inner.outerName);
            }
        }
        return (type.access & Opcodes.ACC_PUBLIC) != 0;
    }

    /** Returns the public and protected members that a class declares. Compilers never refer to synthetic ones. */
    static Stream<Member> declared(ClassNode type) {
        return Stream.concat(
                        type.fields.stream().map(field -> new Member(field.name, field.desc, field.access)),
                        type.methods.stream().map(method -> new Member(method.name, method.desc, method.access)))
                .filter(member ->
                        member.has(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED) && !member.has(Opcodes.ACC_SYNTHETIC));
    }

    /** Returns the member with the same name and descriptor that a class declares or inherits. */
    Optional<Member> resolve(ClassNode type, Member wanted) {
        return (wanted.name().equals("<init>") ? Stream.of(type) : hierarchy(type))
                .flatMap(ClassFiles::declared)
                .filter(member -> member.name().equals(wanted.name())
                        && member.descriptor().equals(wanted.descriptor()))
                .findFirst();
    }

    /** Returns a class, followed by its superclasses and interfaces. */
    Stream<ClassNode> hierarchy(ClassNode type) {
        Stream<String> supertypes = Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream());
        return Stream.concat(Stream.of(type), supertypes.map(this::find).flatMap(this::hierarchy));
    }

    private ClassNode find(String name) {
        try {
            return classes.containsKey(name)
                    ? classes.get(name)
                    : read(ClassLoader.getSystemResourceAsStream(name + ".class"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
