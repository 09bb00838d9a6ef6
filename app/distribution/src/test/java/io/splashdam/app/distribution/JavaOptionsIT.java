package io.splashdam.app.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the launcher with a {@code java} that prints its arguments, because a real class archive takes long to create. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The launcher needs bash.")
class JavaOptionsIT {
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({
        "broker, SPLASHDAM_JAVA_OPTS, -XX:+UseG1GC, MaxHeapSize=167772160",
        "run, JAVA_TOOL_OPTIONS, -XX:+UseSerialGC, +UseSerialGC",
        "topics, JDK_JAVA_OPTIONS, -XX:+UseParallelGC, +UseParallelGC",
        "broker, KAFKA_HEAP_OPTS, -Xms256m, InitialHeapSize=268435456",
        "connect, SPLASHDAM_JAVA_OPTS, -Xmx32m, MaxHeapSize=33554432",
        "broker, JAVA_TOOL_OPTIONS, -Xmx256m, MaxHeapSize=268435456",
        "broker, KAFKA_HEAP_OPTS, -XX:MaxRAM=1g -XX:MaxRAMPercentage=50, MaxHeapSize=536870912"
    })
    void theCollectorAndTheHeapOfTheUserApply(String command, String variable, String options, String expected)
            throws Exception {
        String java = "'" + Path.of(System.getProperty("java.home"), "bin", "java") + "' -XX:+PrintCommandLineFlags";

        // There are no jars, so a Java that has started misses the main class.
        assertThat(launch(java, command, variable, options)).contains(expected, "ClassNotFoundException");
    }

    @Test
    void theAddressIsRandomUnlessALaterOptionOfTheUserFixesIt() throws Exception {
        assertThat(launch("echo", "broker", "SPLASHDAM_JAVA_OPTS", "-XX:ArchiveRelocationMode=0"))
                .containsSubsequence(
                        "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=1", "-XX:ArchiveRelocationMode=0");
    }

    @Test
    void aFailedArchiveIsTriedAgainAfterAnHour() throws Exception {
        launch("false", "topics", "SPLASHDAM_NO_BUILD", "");
        Path archive = Files.writeString(root.resolve("lib/25.archive"), "");
        Files.setLastModifiedTime(archive, FileTime.from(Instant.now().minusSeconds(7_200)));

        assertThat(launchAgain("topics", "SPLASHDAM_NO_BUILD", "")).contains("could not prepare faster starts");
        assertThat(launchAgain("topics", "SPLASHDAM_NO_BUILD", "")).isEmpty();
    }

    private String launch(String asJava, String command, String variable, String options) throws Exception {
        Path bin = Files.createDirectory(root.resolve("bin"));

        Installation.copyLauncherTo(bin);
        Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\n" + asJava + " \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(root.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Files.writeString(Files.createDirectory(root.resolve("lib")).resolve("25.archive"), "classes");
        return launchAgain(command, variable, options);
    }

    private String launchAgain(String command, String variable, String options) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(root.resolve("bin/splashdam").toString(), command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", root.toString());
        builder.environment().keySet().removeIf(name -> name.matches(".*_OPT(ION)?S"));
        builder.environment().put(variable, options);
        return new String(builder.start().getInputStream().readAllBytes(), UTF_8);
    }
}
