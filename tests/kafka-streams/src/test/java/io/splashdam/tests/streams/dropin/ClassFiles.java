package io.splashdam.tests.streams.dropin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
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

/** Holds the classes of some jars, and resolves their members as the JVM does. */
final class ClassFiles {
    private final Map<String, ClassModel> classes = new TreeMap<>();

    /** A field or a method. */
    record Member(String name, String descriptor, int access) {
        Member(Utf8Entry name, Utf8Entry descriptor, int access) {
            this(name.stringValue(), descriptor.stringValue(), access);
        }

        boolean has(int flag) {
            return (access & flag) != 0;
        }

        @Override
        public String toString() {
            if (!descriptor.startsWith("(")) {
                return name;
            }
            return name
                    + MethodTypeDesc.ofDescriptor(descriptor).parameterList().stream()
                            .map(ClassDesc::displayName)
                            .collect(Collectors.joining(", ", "(", ")"));
        }
    }

    ClassFiles(List<Path> jars) throws IOException {
        for (Path path : jars) {
            try (JarFile jar = new JarFile(path.toFile())) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (entry.getName().endsWith(".class")) {
                        ClassModel type = read(jar.getInputStream(entry));
                        classes.put(name(type), type);
                    }
                }
            }
        }
    }

    private static ClassModel read(InputStream bytes) throws IOException {
        try (bytes) {
            return ClassFile.of().parse(bytes.readAllBytes());
        }
    }

    static ClassModel fromClassPath(String name) throws IOException {
        return read(ClassLoader.getSystemResourceAsStream(name + ".class"));
    }

    static String name(ClassModel type) {
        return type.thisClass().asInternalName();
    }

    Map<String, ClassModel> all() {
        return classes;
    }

    /** Returns true if a class is public, is not internal, and is not nested in a class that is one of these. */
    boolean isApi(String name) {
        ClassModel type = classes.get(name);
        if (type == null || name.contains("/internals/")) {
            return false;
        }
        List<InnerClassInfo> nested = type.findAttribute(Attributes.innerClasses())
                .map(InnerClassesAttribute::classes)
                .orElse(List.of());
        for (InnerClassInfo inner : nested) {
            if (inner.innerClass().name().equalsString(name)) {
                return inner.has(AccessFlag.PUBLIC)
                        && inner.outerClass()
                                .filter(outer -> isApi(outer.asInternalName()))
                                .isPresent();
            }
        }
        return type.flags().has(AccessFlag.PUBLIC);
    }

    /** Returns the public and protected members that a class declares. Compilers never refer to synthetic ones. */
    static Stream<Member> declared(ClassModel type) {
        return Stream.concat(
                        type.fields().stream()
                                .map(field -> new Member(
                                        field.fieldName(),
                                        field.fieldType(),
                                        field.flags().flagsMask())),
                        type.methods().stream()
                                .map(method -> new Member(
                                        method.methodName(),
                                        method.methodType(),
                                        method.flags().flagsMask())))
                .filter(member -> member.has(ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED)
                        && !member.has(ClassFile.ACC_SYNTHETIC));
    }

    /** Returns the member with the same name and descriptor that a class declares or inherits. */
    Optional<Member> resolve(ClassModel type, Member wanted) {
        return (wanted.name().equals("<init>") ? Stream.of(type) : hierarchy(type))
                .flatMap(ClassFiles::declared)
                .filter(member -> member.name().equals(wanted.name())
                        && member.descriptor().equals(wanted.descriptor()))
                .findFirst();
    }

    /** Returns a class, followed by its superclasses and interfaces. */
    Stream<ClassModel> hierarchy(ClassModel type) {
        Stream<String> supertypes = Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(ClassEntry::asInternalName);
        return Stream.concat(Stream.of(type), supertypes.map(this::find).flatMap(this::hierarchy));
    }

    private ClassModel find(String name) {
        try {
            return classes.containsKey(name) ? classes.get(name) : fromClassPath(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
