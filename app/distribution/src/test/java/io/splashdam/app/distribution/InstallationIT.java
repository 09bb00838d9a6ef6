package io.splashdam.app.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Starts the installation that {@code mvn package} has made, as a user does who has unpacked the archive. */
@Timeout(120)
class InstallationIT {
    @TempDir
    private Path directory;

    private Path root = Installation.ROOT;

    @Test
    void hasTheFilesThatKafkaUsersExpect() {
        assertThat(Installation.ROOT.resolve("bin/splashdam")).isExecutable();
        assertThat(Installation.ROOT.resolve("bin/splashdam.cmd")).content().startsWith("@echo off\r\n");
        assertThat(Installation.ROOT.resolve("config/server.properties")).isRegularFile();
        assertThat(Installation.ROOT.resolve("LICENSE")).isRegularFile();
        assertThat(Installation.ROOT.resolve("README.md")).isRegularFile();
        assertThat(Installation.ROOT.resolve("docs/reference/configuration.md")).isRegularFile();
        assertThat(Installation.ROOT.resolve("docs/operating/install.md")).isRegularFile();
        assertThat(Installation.ROOT.resolve("docs/performance/report.html")).isRegularFile();
        assertThat(Installation.ROOT.resolve("systemd/splashdam.service")).isRegularFile();
        assertThat(Installation.ROOT.resolve("monitoring/alerts.yaml")).isRegularFile();
        assertThat(Installation.ROOT.resolve("container/healthcheck")).isExecutable();
    }

    @Test
    void demoRunsWithoutMaven() throws Exception {
        Process demo = start("demo");
        String out = new String(demo.getInputStream().readAllBytes(), UTF_8);
        assertThat(demo.waitFor()).as(out).isZero();
        assertThat(out).contains("18 written", "JetBlue Airways");
    }

    @Test
    void onlyKafkaConnectNeedsItsFolder() throws Exception {
        root = Files.createDirectory(directory.resolve("with a space"));
        Files.createSymbolicLink(root.resolve("lib"), Installation.ROOT.resolve("lib"));
        Path bin = Files.createDirectory(root.resolve("bin"));
        Installation.copyLauncherTo(bin);

        assertThat(start("broker", "--listen", "127.0.0.1:0", "--connect", "127.0.0.1:0")
                        .waitFor())
                .isEqualTo(3);
        assertThat(directory.resolve("errors"))
                .content()
                .contains("Kafka Connect is not installed in " + root.toRealPath());
        demoRunsWithoutMaven();
    }

    /** A directory without an entry would get the umask of root, who unpacks the archive for other users. */
    @Test
    @EnabledIfSystemProperty(
            named = "archive",
            matches = ".+",
            disabledReason = "The profile dist builds the archives.")
    void theArchiveHasAnEntryForEachDirectory() throws IOException {
        try (ZipFile archive = new ZipFile(System.getProperty("archive"))) {
            List<Path> entries =
                    archive.stream().map(entry -> Path.of(entry.getName())).toList();

            assertThat(entries.stream()
                            .map(Path::getParent)
                            .filter(Objects::nonNull)
                            .distinct())
                    .isSubsetOf(entries);
        }
    }

    @Test
    void brokerStartsWithTheExampleConfigurationAndRunsAnApplication() throws Exception {
        String config = Installation.ROOT.resolve("config/server.properties").toString();
        String data = directory.resolve("data").toString();
        Process broker = start("broker", "--config", config, "--listen", "127.0.0.1:0", "--data", data);
        try {
            String bootstrap = lineBeginningWith("ready kafka=", broker).split("[= ]")[2];
            for (String topic : List.of("lines", "lengths")) {
                Process topics = start("topics", "--create", "--topic", topic, "--bootstrap", bootstrap);
                assertThat(topics.waitFor()).isZero();
            }
            Process level = start(
                    "configs",
                    "--alter",
                    "--broker-logger=1",
                    "--add-config=io.splashdam=ERROR",
                    "--bootstrap",
                    bootstrap);
            assertThat(lineBeginningWith("io.splashdam", level)).containsPattern("INFO +ERROR");
            runApplication(bootstrap);
            broker.destroy();
            assertThat(broker.waitFor()).isZero();
        } finally {
            broker.destroyForcibly();
        }
    }

    private void runApplication(String bootstrap) throws Exception {
        Path classes = Path.of(LineLengths.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Process application = start(
                "serve",
                "--app",
                LineLengths.class.getName(),
                "--classpath",
                classes.toString(),
                "--bootstrap",
                bootstrap);
        try {
            assertThat(lineBeginningWith("running application.id=", application))
                    .isNotEmpty();
            application.destroy();
            assertThat(application.waitFor()).isZero();
        } finally {
            application.destroyForcibly();
        }
    }

    private Process start(String... arguments) throws IOException {
        return Installation.startUnprivileged(root, directory, arguments);
    }

    private String lineBeginningWith(String beginning, Process process) throws IOException, InterruptedException {
        var lines = process.inputReader(UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(beginning)) {
                return line;
            }
        }
        process.waitFor(10, TimeUnit.SECONDS);
        throw new AssertionError("Expected a line '" + beginning + "…', but the process ended: "
                + Files.readString(directory.resolve("errors")));
    }
}
