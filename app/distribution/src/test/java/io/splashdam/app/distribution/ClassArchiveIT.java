package io.splashdam.app.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher with a {@code java} that prints its arguments, because a real class archive takes long to create. */
class ClassArchiveIT {
    @TempDir
    private Path root;

    @Test
    void theAddressIsRandomUnlessALaterOptionOfTheUserFixesIt() throws Exception {
        Path bin = Files.createDirectory(root.resolve("bin"));
        Path launcher =
                Files.copy(Installation.ROOT.resolve("bin/splashdam"), bin.resolve("splashdam"), COPY_ATTRIBUTES);
        Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\necho \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(root.resolve("release"), "JAVA_VERSION=\"17\"\n");
        Files.writeString(Files.createDirectory(root.resolve("lib")).resolve("17.archive"), "classes");
        ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "broker").redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", root.toString());
        builder.environment().put("SPLASHDAM_JAVA_OPTS", "-XX:ArchiveRelocationMode=0");

        String arguments = new String(builder.start().getInputStream().readAllBytes(), UTF_8);

        assertThat(arguments)
                .containsSubsequence(
                        "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=1", "-XX:ArchiveRelocationMode=0");
    }
}
