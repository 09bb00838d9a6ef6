package io.splashdam.pipeline.internal.fingerprint;

import io.splashdam.streams.Topology;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.net.URL;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which classes belong to the user's program, and reads their class files. Names have slashes, as in class files.
 * Used by one thread.
 */
final class UserClasses {
    static final String SPLASHDAM = "io/splashdam/";

    private static final String SAMPLES = SPLASHDAM + "samples/";
    private static final String PIPELINE_BUILDER = SPLASHDAM + "pipeline/PipelineBuilder";

    /** In a shaded jar, only their names distinguish these classes from the user's. */
    private static final List<String> LIBRARIES = List.of(
            "java/",
            "javax/",
            "jakarta/",
            "jdk/",
            "sun/",
            "com/sun/",
            "kotlin/",
            "kotlinx/",
            "scala/",
            "com/fasterxml/",
            "tools/jackson/",
            "com/google/common/",
            "com/google/gson/",
            "com/google/protobuf/",
            "org/apache/avro/",
            "org/apache/commons/",
            "org/apache/hadoop/",
            "org/apache/kafka/",
            "org/apache/logging/",
            "org/apache/parquet/",
            "org/slf4j/",
            "ch/qos/logback/",
            "org/springframework/",
            "org/rocksdb/",
            "org/postgresql/",
            "org/sqlite/",
            "io/confluent/",
            "io/micrometer/",
            "io/netty/",
            "picocli/");

    private static final int MAJOR_VERSION_POSITION = 6;

    private final Set<ClassLoader> loaders = new LinkedHashSet<>();
    private final Set<String> outerClasses = new HashSet<>();
    private final Set<String> organizations = new HashSet<>();
    private final Set<String> locations = new HashSet<>();
    private final Map<String, Optional<UserClass>> classes = new HashMap<>();

    /** @param known classes of the program */
    UserClasses(List<Class<?>> known) {
        for (Class<?> type : known) {
            String name = nameOf(type);
            if (!mayBeOfUser(type) || !outerClasses.add(outerClass(name))) {
                continue;
            }
            URL file = type.getClassLoader().getResource(name + ".class");
            if (file == null) {
                throw new IllegalStateException("Expected a class file for " + type.getName() + ", but there is none");
            }
            loaders.add(type.getClassLoader());
            organizations.add(organization(name));
            locations.add(location(file, name));
        }
    }

    /** Returns false for the classes of well-known libraries, and for the pipeline that calls a definition. */
    static boolean mayBeOfUser(Class<?> type) {
        String name = nameOf(type);
        return type.getClassLoader() != null && !type.isArray() && !isLibrary(name) && !name.equals(PIPELINE_BUILDER);
    }

    /** Returns the name that a class has in class files. */
    static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private static boolean isLibrary(String name) {
        for (String prefix : LIBRARIES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    boolean contains(Class<?> type) {
        return find(nameOf(type)) != null;
    }

    /** Returns a class of the user, or null for any other class. */
    @Nullable
    UserClass find(String name) {
        return classes.computeIfAbsent(name, this::read).orElse(null);
    }

    private Optional<UserClass> read(String name) {
        if (isLibrary(name) || name.startsWith("[")) {
            return Optional.empty();
        }
        for (ClassLoader loader : loaders) {
            URL file = loader.getResource(name + ".class");
            if (file != null) {
                return isOfUser(name, file) ? Optional.of(parse(loader, name)) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    private boolean isOfUser(String name, URL file) {
        if (outerClasses.contains(outerClass(name)) || name.startsWith(SAMPLES)) {
            return true;
        }
        String location = location(file, name);
        if (name.startsWith(SPLASHDAM)) {
            return locations.contains(location) && !hasSplashdam(location);
        }
        // Further modules of a program are folders, or jars with its packages.
        return locations.contains(location)
                || file.getProtocol().equals("file")
                || organizations.contains(organization(name));
    }

    private static boolean hasSplashdam(String location) {
        String name = nameOf(Topology.class);
        URL file = Topology.class.getResource("/" + name + ".class");
        return file == null || location(file, name).equals(location);
    }

    private static String outerClass(String name) {
        int end = name.indexOf('$');
        return end < 0 ? name : name.substring(0, end);
    }

    /** Returns the first two parts of the package, such as {@code org/example}. */
    private static String organization(String name) {
        int first = name.indexOf('/');
        int second = name.indexOf('/', first + 1);
        return name.substring(0, Math.max(0, Math.max(first, second)));
    }

    /** Returns the address of the jar or folder that contains a class. Its own part of the address may be encoded. */
    private static String location(URL file, String name) {
        String address = file.toString();
        int end = address.length();
        for (int parts = name.split("/", -1).length; parts > 0 && end > 0; parts--) {
            end = address.lastIndexOf('/', end - 1);
        }
        return end < 0 ? file.getProtocol() : address.substring(0, end);
    }

    private static UserClass parse(ClassLoader loader, String name) {
        try (InputStream in = Objects.requireNonNull(loader.getResourceAsStream(name + ".class"))) {
            byte[] bytes = in.readAllBytes();
            // The parser refuses versions that it does not know, although their format rarely differs.
            ByteBuffer header = ByteBuffer.wrap(bytes);
            if (header.getShort(MAJOR_VERSION_POSITION) > ClassFile.latestMajorVersion()) {
                header.putShort(MAJOR_VERSION_POSITION, (short) ClassFile.latestMajorVersion());
            }
            return new UserClass(ClassFile.of().parse(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads any class of the program or its libraries, without initializing it. */
    Class<?> load(String name) {
        for (ClassLoader loader : loaders) {
            if (name.startsWith("java/") || loader.getResource(name + ".class") != null) {
                try {
                    return Class.forName(name.replace('/', '.'), false, loader);
                } catch (ClassNotFoundException e) {
                    throw new IllegalStateException("Expected the class " + name + ", but it cannot be loaded", e);
                }
            }
        }
        throw new IllegalStateException("Expected the class " + name + ", but it is missing");
    }

    /** Returns a class and its supertypes, as far as they are the user's. Superclasses come before interfaces. */
    List<UserClass> hierarchy(String name) {
        UserClass type = find(name);
        if (type == null) {
            return List.of();
        }
        List<UserClass> all = new ArrayList<>(List.of(type));
        for (String parent : type.supertypes()) {
            all.addAll(hierarchy(parent));
        }
        return all;
    }
}
