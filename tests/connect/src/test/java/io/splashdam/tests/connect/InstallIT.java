package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.jdbc.Postgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code connectors --install} with Maven Central. */
class InstallIT extends WithPlugins {
    private static final String INSTALL = "connectors --install io.debezium:debezium-connector-jdbc:";
    private static final String VERSION = "3.5.0.Final";
    private static final String FOLDER = "plugins/debezium-connector-jdbc-" + VERSION;

    @Test
    void anUnknownVersionWritesNothing() throws Exception {
        assertThat(machine.start(INSTALL + "0.0.0 --plugins new").awaitExit(3))
                .contains("no repository has", "check the name and the version");
        assertThat(machine.directory.resolve("new")).doesNotExist();
    }

    @Test
    void theJarsOfTheWorkerAreLeftOutAndASecondInstallationChangesNothing() throws Exception {
        // This plugin depends on Kafka's client and runtime, Jackson and SLF4J.
        String install = "connectors --install org.apache.kafka:connect-mirror:4.3.2 --plugins new";
        Path folder = machine.directory.resolve("new/connect-mirror-4.3.2");
        machine.start(install).awaitExit(0);
        var modified = Files.getLastModifiedTime(folder);

        machine.start(install).awaitExit(0);

        assertThat(folder.toFile().list())
                .contains("connect-mirror-4.3.2.jar", "connect-mirror-client-4.3.2.jar")
                .noneMatch(jar -> jar.matches("(jackson|kafka|slf4j|connect-(api|json|runtime))-.*"));
        assertThat(Files.getLastModifiedTime(folder)).isEqualTo(modified);
        assertThat(folder.getParent().toFile().list()).hasSize(1);
    }

    @Test
    void aHomeThatCannotBeWrittenGivesARemedyThatWorks() throws Exception {
        // Not even root can create a directory in a file.
        machine.environment.merge("SPLASHDAM_JAVA_OPTS", " -Duser.home=" + machine.write("home"), String::concat);
        String install = "connectors --install org.apache.kafka:connect-file:4.3.1 --plugins new";
        assertThat(machine.start(install).awaitExit(1)).contains("local repository", "-Dmaven.repo.local=DIR");

        machine.environment.merge("SPLASHDAM_JAVA_OPTS", " -Dmaven.repo.local=repository", String::concat);
        machine.start(install).awaitExit(0);
    }

    @Test
    void aJarWithAWrongOrMissingChecksumIsNotInstalled() throws Exception {
        Path home = machine.directory;
        machine.environment.merge("SPLASHDAM_JAVA_OPTS", " -Duser.home=" + home, String::concat);
        machine.write(
                ".m2/settings.xml",
                "<settings><mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf><url>" + home.toUri()
                        + "remote</url></mirror></mirrors></settings>");
        String file = "remote/org/plugin/1/plugin-1.";
        writeChecksum(machine.write(
                file + "pom",
                "<project><modelVersion>4.0.0</modelVersion><groupId>org</groupId><artifactId>plugin</artifactId>"
                        + "<version>1</version></project>"));
        Path jar = machine.write(file + "jar", "code");
        String install = "connectors --install org:plugin:1 --plugins new";

        assertThat(machine.start(install).awaitExit(1))
                .contains("org:plugin:jar:1", "no checksums", "nothing was installed");
        machine.write(file + "jar.sha1", "0".repeat(40));
        assertThat(machine.start(install).awaitExit(1))
                .contains("org:plugin:jar:1", "0".repeat(40), "nothing was installed");
        assertThat(home.resolve("new")).doesNotExist();

        writeChecksum(jar);
        machine.start(install).awaitExit(0);
        assertThat(home.resolve("new/plugin-1/plugin-1.jar")).hasContent("code");

        machine.write(".m2/repository/org/plugin/1/plugin-1.jar", "what Maven has kept despite its checksum");
        machine.start(install + "er").awaitExit(0);
        assertThat(home.resolve("newer/plugin-1/plugin-1.jar")).hasContent("code");
    }

    @Test
    void perfCompareUsesItsRepositoryAndHidesThePassword() throws Exception {
        String compare = "perf compare --quick --scale 0.01 --cache jars --repository http://ann:secret@127.0.0.1:1/m2";
        assertThat(machine.start(compare).awaitExit(4))
                .contains("http://127.0.0.1:1/m2")
                .doesNotContain("secret");
        assertThat(machine.directory.resolve("jars/org/apache/kafka")).exists();
    }

    private static void writeChecksum(Path file) throws Exception {
        byte[] digest = MessageDigest.getInstance("SHA-1").digest(Files.readAllBytes(file));
        Files.writeString(Path.of(file + ".sha1"), HexFormat.of().formatHex(digest));
    }

    @Test
    @Tag("soak")
    void aFolderWithJacksonGivesTheRemedy() throws Exception {
        machine.start(INSTALL + VERSION).awaitExit(0);
        try (var jars = Files.newDirectoryStream(
                Machine.INSTALLATION.resolve("connect/worker"), "jackson-{core,databind,annotations}-*")) {
            for (Path jar : jars) {
                Files.copy(jar, machine.directory.resolve(FOLDER).resolve(jar.getFileName()));
            }
        }
        var broker = machine.start("broker --data data --listen 127.0.0.1:0 --connect 127.0.0.1:0");
        try (var postgres = Postgres.start()) {
            Path sink = machine.write(
                    "out.properties",
                    "connector.class=JdbcSinkConnector",
                    "topics=rows",
                    "connection.url=" + postgres.url(),
                    "connection.username=splashdam",
                    "connection.password=unchecked");

            assertThat(command(1, "connectors --apply " + sink + " --connect " + broker.field("connect")))
                    .hasLineCount(1)
                    .contains("connector out", "remove the jars of Jackson");
        }
    }
}
