package io.splashdam.app.worker;

import io.splashdam.shell.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Loads a part of the folder {@code connect/} apart from the jars of the process, which plugins must not see. */
public enum OptionalJars {
    WORKER,
    INSTALLER;

    /** Our own classes, the log, and the libraries with native code. */
    private static final List<String> SHARED =
            List.of("io.splashdam.", "org.slf4j.", "com.github.luben.zstd.", "net.jpountz.", "org.xerial.snappy.");

    /** Returns the jars, or throws a {@link CommandFailure} if they are not installed. */
    public List<Path> files() {
        Path folder = directory().resolve(name().toLowerCase(Locale.ROOT));
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw CommandFailure.notFound(
                    "Kafka Connect is not installed in " + folder,
                    "copy the folder connect/ from the archive of this version, or name it with -Dsplashdam.connect.dir");
        }
    }

    /** The launcher names the folder. For a program, the folder is beside {@code lib/}, which has this class. */
    private static Path directory() {
        String named = System.getProperty("splashdam.connect.dir");
        URL jar = OptionalJars.class.getProtectionDomain().getCodeSource().getLocation();
        return named == null && jar.getProtocol().equals("file")
                ? Path.of(URI.create(jar.toString()).resolve("../connect"))
                : Path.of(Objects.requireNonNullElse(named, "connect"));
    }

    /** Returns a new class loader for the jars. */
    public ClassLoader loader() {
        // The logger reads its settings once, through the context class loader. This one would not find them.
        var _ = LoggerFactory.getILoggerFactory();
        ClassLoader shared = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                // The worker has its own copy of the schemas, which use its Avro, Jackson and kafka-clients.
                return SHARED.stream().anyMatch(name::startsWith) && !name.startsWith("io.splashdam.schemas.")
                        ? OptionalJars.class.getClassLoader().loadClass(name)
                        : super.findClass(name);
            }
        };
        return new URLClassLoader(
                "connect", files().stream().map(OptionalJars::url).toArray(URL[]::new), shared);
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
