package io.splashdam.perf.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.spi.ToolProvider;

/** Compiles programs that this module has only as resources, because the build lacks their dependencies. */
public final class SourceResource {
    private SourceResource() {}

    /**
     * Compiles a source file into a directory.
     *
     * @param neighbor a class of the package that has the resource
     * @param fileName may have the further extension {@code .txt}, which keeps formatters away from the file
     * @throws IOException if this Java has no compiler, or the compiler has printed errors
     */
    public static void compile(Class<?> neighbor, String fileName, String classPath, Path classes) throws IOException {
        Path source = classes.resolve(fileName.replace(".txt", ""));
        try (InputStream in = neighbor.getResourceAsStream(fileName)) {
            Files.copy(Objects.requireNonNull(in), source);
        }
        ToolProvider javac = ToolProvider.findFirst("javac")
                .orElseThrow(() -> new IOException(fileName + " needs a compiler; set JAVA_HOME to a JDK"));
        String[] arguments = {"-proc:none", "-cp", classPath, "-d", classes.toString(), source.toString()};
        if (javac.run(System.err, System.err, arguments) != 0) {
            throw new IOException("cannot compile " + fileName);
        }
    }
}
