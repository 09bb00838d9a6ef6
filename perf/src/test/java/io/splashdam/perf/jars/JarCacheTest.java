package io.splashdam.perf.jars;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarCacheTest {
    /** The content is "abc", whose SHA-256 is the example of FIPS 180. */
    private static final PinnedJar JAR =
            new PinnedJar("org/a/1/a-1.jar", 3, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");

    @TempDir
    Path home;

    private HttpServer server;
    private volatile String served = "abc";
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeEach
    void startMirror() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/maven/" + JAR.path(), exchange -> {
            requests.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(200, served.length());
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(served.getBytes(UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stopMirror() {
        server.stop(0);
    }

    @Test
    void passwordWithASlashIsRejectedAndNotShown() {
        assertThatThrownBy(() -> Repository.at("https://me:sec/ret@example.com/maven", null))
                .hasMessageContaining("'/' before an '@'")
                .hasMessageNotContaining("sec/");
    }

    @Test
    void jarIsDownloadedOnlyOnce() {
        fetchFrom(Repository.at(url("/maven/"), null));

        assertThat(fetchFrom(Repository.at(url("/maven/"), null))).hasContent("abc");
        assertThat(requests).hasSize(1);
    }

    @Test
    void damagedJarInTheCacheIsReplaced() throws IOException {
        Files.writeString(fetchFrom(Repository.at(url("/maven"), null)), "abd");

        assertThat(fetchFrom(Repository.at(url("/maven"), null))).hasContent("abc");
    }

    @Test
    void jarWithAnotherChecksumIsDiscarded() {
        served = "abd";

        assertThatThrownBy(() -> fetchFrom(Repository.at(url("/maven"), null))).hasMessageContaining(JAR.sha256());
        assertThat(home.resolve("cache")).isEmptyDirectory();
    }

    @Test
    void mavensLocalRepositoryPrecedesTheNetwork() throws IOException {
        Path local = home.resolve("local").resolve(JAR.path());
        Files.createDirectories(local.getParent());
        Files.writeString(local, "abc");

        assertThat(fetchFrom(Repository.at(url("/maven"), null))).hasContent("abc");
        assertThat(requests).isEmpty();
    }

    @Test
    void failedDownloadNamesTheRemedyButNotThePassword() {
        var repository = Repository.at(url("/other").replace("//", "//me:secret@"), null);

        assertThatThrownBy(() -> fetchFrom(repository))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.UNREACHABLE))
                .hasMessageContainingAll("404", "--repository")
                .hasMessageNotContaining("secret");
    }

    @Test
    void mirrorAndCredentialsComeFromMavensSettings() throws IOException {
        Files.createDirectories(home.resolve(".m2"));
        Files.writeString(home.resolve(".m2/settings.xml"), """
                <settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
                  <servers><server><id>ours</id><username>me</username><password>${env.WORD}</password></server></servers>
                  <mirrors>
                    <mirror><id>rest</id><mirrorOf>*,!central</mirrorOf><url>http://rest.invalid</url></mirror>
                    <mirror><id>any</id><mirrorOf>*</mirrorOf><url>http://any.invalid</url></mirror>
                    <mirror><id>ours</id><mirrorOf>central</mirrorOf><url>URL</url></mirror>
                  </mirrors>
                </settings>""".replace("URL", url("/maven")));

        fetchFrom(new MavenSettings(home, Map.of("WORD", "secret")).central());

        assertThat(requests).containsExactly("Basic bWU6c2VjcmV0");
    }

    @Test
    void withoutSettingsTheSourceIsMavenCentral() {
        assertThat(new MavenSettings(home, Map.of()).central()).hasToString(Repository.CENTRAL);
    }

    @Test
    void pinnedJarsHaveTheVersionThatReportsName() {
        assertThat(KafkaJars.BROKER.jars())
                .extracting(PinnedJar::fileName)
                .contains("kafka_2.13-" + KafkaJars.VERSION + ".jar");
        assertThat(KafkaJars.STREAMS.jars())
                .extracting(PinnedJar::fileName)
                .contains("kafka-streams-" + KafkaJars.VERSION + ".jar", "kafka-clients-" + KafkaJars.VERSION + ".jar");
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private Path fetchFrom(Repository repository) {
        var progress = new PrintStream(OutputStream.nullOutputStream());
        return new JarCache(home.resolve("cache"), home.resolve("local"), repository, progress)
                .fetch(List.of(JAR))
                .get(0);
    }
}
