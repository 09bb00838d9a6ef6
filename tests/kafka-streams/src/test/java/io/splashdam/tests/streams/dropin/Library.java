package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.TopologyTestDriver;

/** The two implementations of the API of Kafka Streams. */
enum Library {
    APACHE,
    SPLASHDAM;

    private static final List<String> ARTIFACTS = List.of("kafka-streams", "kafka-streams-test-utils");

    /** Returns the jars of {@code kafka-streams} and {@code kafka-streams-test-utils}. */
    List<Path> jars() {
        if (this == APACHE) {
            return List.of(jarOf(KafkaStreams.class), jarOf(TopologyTestDriver.class));
        }
        String version = System.getProperty("splashdam.version");
        assumeThat(version).as("requires a build with Maven").isNotNull();
        List<Path> jars = ARTIFACTS.stream()
                .map(name -> Path.of("../../streams-api", name, "target", name + "-" + version + ".jar")
                        .toAbsolutePath())
                .toList();
        assertThat(jars).as("the relocated jars, which mvn package builds").allMatch(Files::exists);
        return jars;
    }

    /**
     * Returns the class path of a program: the jars of this library, and those of the tests that belong to neither
     * library.
     */
    List<Path> classPath() {
        List<Path> all = new ArrayList<>(jars());
        List<Path> apache = APACHE.jars();
        testClassPath()
                .filter(entry -> !apache.contains(entry) && !isOfSplashdam(entry))
                .forEach(all::add);
        return all;
    }

    static Stream<Path> testClassPath() {
        String entries = System.getProperty("java.class.path");
        return Stream.of(entries.split(File.pathSeparator)).map(Path::of);
    }

    static boolean isOfSplashdam(Path entry) {
        return entry.getFileName().toString().startsWith("splashdam-");
    }

    static Path jarOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("Cannot find the jar of " + type, e);
        }
    }

    /**
     * Calls a static method without parameters in a class loader that sees this library. The result must consist of
     * the JDK's types.
     */
    Object call(Class<?> program, String method) throws Exception {
        try (URLClassLoader loader = loader()) {
            return invoke(loader, loader.loadClass(program.getName()).getMethod(method));
        }
    }

    /** Returns a new class loader that sees this library. */
    URLClassLoader loader() throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath()) {
            urls.add(entry.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Calls a static method, with its class loader as that of the thread. */
    static Object invoke(ClassLoader loader, Method method, Object... arguments) throws ReflectiveOperationException {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try {
            Thread.currentThread().setContextClassLoader(loader);
            return method.invoke(null, arguments);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }
}
