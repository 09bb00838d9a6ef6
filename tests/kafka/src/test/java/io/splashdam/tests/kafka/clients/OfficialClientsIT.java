package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs official clients of several versions, each in the same JVM as the broker and its listener. */
class OfficialClientsIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"kafka-clients-2"})
    void olderClientsWork(String jar) throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory);
                ClientLoader loader = ClientLoader.of(Path.of("target", "clients", jar + ".jar"))) {
            String version = run(loader, splashdam.listen(0));
            assertThat(version).startsWith(jar.substring(jar.lastIndexOf('-') + 1) + ".");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka-clients-3"})
    @Tag("soak")
    void olderClientsWorkInVersion3(String jar) throws Exception {
        olderClientsWork(jar);
    }

    @Test
    void currentClientWorks() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory)) {
            assertThat(new ClientScenario().apply(splashdam.listen(0))).startsWith("4.");
        }
    }

    @Test
    void currentClientWorksWithABrokerInMemory() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            assertThat(new ClientScenario().apply(splashdam.listen(0))).startsWith("4.");
        }
    }

    @Test
    void oldestSupportedClientWorks() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory);
                ClientLoader loader = ClientLoader.of(Path.of("target", "clients", "kafka-clients-oldest.jar"))) {
            assertThat(run(loader, ClientScenarioOfOldest.class, splashdam.listen(0)))
                    .startsWith("2.1.");
        }
    }

    @Test
    void currentShareConsumerWorks() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            assertThat(new ClientScenarioWithShareGroups().apply(splashdam.listen(0)))
                    .startsWith("4.4.");
        }
    }

    @Test
    void firstStableShareConsumerWorks() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory);
                ClientLoader loader = ClientLoader.of(Path.of("target", "clients", "kafka-clients-share.jar"))) {
            assertThat(run(loader, ClientScenarioWithShareGroups.class, splashdam.listen(0)))
                    .startsWith("4.2.");
        }
    }

    private static String run(ClientLoader loader, String bootstrap) throws Exception {
        return run(loader, ClientScenario.class, bootstrap);
    }

    @SuppressWarnings("unchecked")
    private static String run(ClientLoader loader, Class<?> what, String bootstrap) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            Class<?> scenario = Class.forName(what.getName(), true, loader);
            return ((Function<String, String>) scenario.getDeclaredConstructor().newInstance()).apply(bootstrap);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
