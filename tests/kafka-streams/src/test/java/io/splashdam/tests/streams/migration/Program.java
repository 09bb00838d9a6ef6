package io.splashdam.tests.streams.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A program for Kafka Streams, which is compiled twice: unchanged, and with other imports.
 *
 * <pre>
 *   resources/programs/Name.java.txt ─┬─────────── javac ─► theirs()
 *                                     └─ imports ─ javac ─► ours()
 * </pre>
 */
final class Program implements AutoCloseable {
    private final URLClassLoader theirs;
    private final URLClassLoader ours;
    private final String name;

    private Program(String name, URLClassLoader theirs, URLClassLoader ours) {
        this.name = name;
        this.theirs = theirs;
        this.ours = ours;
    }

    /**
     * Compiles a program.
     *
     * @param temp the directory for the classes
     */
    static Program of(String name, Path temp) {
        try {
            String source = Files.readString(Path.of("src/test/resources/programs", name + ".java.txt"));
            String swapped = source.replaceAll("(import (static )?)org.apache.kafka.streams", "$1io.splashdam.streams");
            assertThat(swapped).doesNotContain("org.apache.kafka.streams");
            return new Program(
                    name,
                    compiled(name, source, temp.resolve(name + "-theirs")),
                    compiled(name, swapped, temp.resolve(name + "-ours")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URLClassLoader compiled(String name, String source, Path into) throws IOException {
        Path file = Files.createDirectories(into).resolve(name + ".java");
        Files.writeString(file, source);
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> said = new DiagnosticCollector<>();
        String classpath = System.getProperty("java.class.path");
        List<String> options = List.of("-d", into.toString(), "-cp", classpath, "-proc:none");
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            compiler.getTask(null, files, said, options, null, files.getJavaFileObjects(file))
                    .call();
        }
        assertThat(said.getDiagnostics().stream().filter(each -> each.getKind() == Diagnostic.Kind.ERROR))
                .as("what the compiler says of %s", file)
                .isEmpty();
        return new URLClassLoader(new URL[] {into.toUri().toURL()}, Program.class.getClassLoader());
    }

    /** Calls a static method of the program for Kafka Streams and returns its result. */
    Object theirs(String method, Object... arguments) {
        return call(theirs, method, arguments);
    }

    /** Calls the same method of the program with other imports. */
    Object ours(String method, Object... arguments) {
        return call(ours, method, arguments);
    }

    private Object call(URLClassLoader classes, String method, Object... arguments) {
        try {
            for (var each : classes.loadClass(name).getDeclaredMethods()) {
                if (each.getName().equals(method)) {
                    each.setAccessible(true);
                    return Objects.requireNonNullElse(each.invoke(null, arguments), Map.of());
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(name + "." + method + " has failed", e);
        }
        throw new IllegalArgumentException("Expected " + name + " to have a method " + method);
    }

    @Override
    public void close() throws IOException {
        theirs.close();
        ours.close();
    }
}
