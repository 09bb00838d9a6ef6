package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.broker.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts in {@code samples/cluster} with the classes of this build. */
@Tag("soak")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The scripts need bash.")
class WalksIT {
    private static final int PORTS = 14;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void failover() throws Exception {
        assertThat(walk("failover.sh")).containsSubsequence("kill -9", "leader.epoch=1", "All 2000 records were read");
    }

    @Test
    void preferredLeaders() throws Exception {
        assertThat(walk("preferred-leaders.sh"))
                .containsSubsequence("run `splashdam elect-leaders`", "two partitions again")
                .containsPattern("LEADERS-AFTER\\n( +\\d +\\d+ +2\\n){8}");
    }

    @Test
    void reassignment() throws Exception {
        assertThat(walk("reassignment.sh"))
                .containsSubsequence("removed the throttles", "no difference", "consumed exactly once")
                .containsPattern("( +[123] .*online +0 +0 .*\\n){3}");
    }

    private String walk(String script) throws Exception {
        Path log = directory.resolve("walk.log");
        var builder = new ProcessBuilder("../../samples/cluster/" + script)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "SPLASHDAM",
                        launcher().toString(),
                        "TMPDIR",
                        directory.toString(),
                        "BASE_PORT",
                        String.valueOf(freePorts())));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES))
                    .as("the script ends; see %s", log)
                    .isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        System.out.println(output);
        assertThat(process.exitValue()).as("the exit code; see %s", log).isZero();
        return output;
    }

    private Path launcher() throws IOException {
        // Like bin/splashdam, this keeps log messages out of the standard output.
        Path logging = Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
                    <target>System.err</target>
                    <encoder><pattern>%d %level %msg%n</pattern></encoder>
                  </appender>
                  <logger name="org.apache.kafka" level="ERROR"/>
                  <root level="WARN"><appender-ref ref="err"/></root>
                </configuration>
                """);
        List<String> command = Product.java("160m", System.getProperty("java.class.path"));
        command.addAll(List.of("-Dlogback.configurationFile=" + logging, Main.class.getName()));
        Path launcher = Files.writeString(
                directory.resolve("splashdam"), "#!/bin/sh\nexec '" + String.join("' '", command) + "' \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return launcher;
    }

    /** Returns the first of enough consecutive ports. */
    private static int freePorts() {
        int[] ports = IntStream.generate(FreePorts::next).limit(PORTS).toArray();
        return ports[PORTS - 1] - ports[0] == PORTS - 1 ? ports[0] : freePorts();
    }
}
