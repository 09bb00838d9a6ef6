package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the published tests of {@code kafka-streams-scala}, except for those that inspect Kafka's internal classes. */
@Tag("soak")
class ScalaSuiteIT {
    private static final Path JARS = Path.of("target", "scala").toAbsolutePath();

    @Test
    void passesWithOnlyTheJarExchanged(@TempDir Path temp) throws Exception {
        List<Path> classPath = new ArrayList<>(List.of(JARS.resolve("*")));
        // The launcher contains its own version of JUnit.
        Library.SPLASHDAM.classPath().stream()
                .filter(entry -> !entry.getFileName().toString().matches("(junit|kafka-clients)-.*"))
                .forEach(classPath::add);

        try (Program program = new Program(
                classPath,
                temp,
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--select-class=org.apache.kafka.streams.scala.TopologyTest",
                "--select-class=org.apache.kafka.streams.scala.kstream.KStreamTest",
                "--select-class=org.apache.kafka.streams.scala.kstream.KStreamSplitTest",
                "--select-class=org.apache.kafka.streams.scala.kstream.KTableTest",
                "--exclude-methodname=.*(Suppress|SlidingWindow).*")) {
            assertThat(program.awaitEnd()).as(program.output()).isZero();
            assertThat(program.output()).containsPattern("\\d\\d tests successful");
        }
    }
}
