package io.splashdam.tests.api;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the classes of the public API, which the property {@code public.api} of the root pom lists. */
final class PublicApi {
    /** The names of the public packages and of the single public classes. */
    static final List<String> ENTRIES = Stream.of(System.getenv("PUBLIC_API").split(","))
            .map(path -> path.strip().replace('/', '.').replace(".*", ""))
            .toList();

    private PublicApi() {}

    static boolean contains(String topLevelClass) {
        return ENTRIES.contains(topLevelClass) || ENTRIES.contains(topLevelClass.replaceFirst("\\.[^.]*$", ""));
    }

    static List<Class<?>> classes() throws IOException, ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        for (String name : ownClassNames()) {
            if (contains(name.replaceFirst("\\$.*", ""))) {
                classes.add(Class.forName(name, false, PublicApi.class.getClassLoader()));
            }
        }
        classes.removeIf(type -> !isVisible(type));
        return classes;
    }

    private static List<String> ownClassNames() throws IOException {
        List<String> names = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try (FileSystem jar = entry.endsWith(".jar") ? FileSystems.newFileSystem(Path.of(entry)) : null) {
                Path root = jar == null ? Path.of(entry) : jar.getPath("/");
                files(root, "io/splashdam").stream()
                        .map(file -> root.relativize(file).toString().replaceAll("[/\\\\]", "."))
                        .filter(name -> name.endsWith(".class"))
                        .forEach(name -> names.add(name.replaceFirst("\\.class$", "")));
            }
        }
        return names;
    }

    static List<Path> files(Path root, String... children) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String child : children) {
            if (Files.exists(root.resolve(child))) {
                try (Stream<Path> found = Files.walk(root.resolve(child))) {
                    found.filter(Files::isRegularFile).forEach(files::add);
                }
            }
        }
        return files;
    }

    static Stream<Class<?>> hiddenSupertypes(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(supertype -> !isVisible(supertype));
    }

    private static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
