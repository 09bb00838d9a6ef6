package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerConfigSourcesTest {
    @TempDir
    Path directory;

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("broker.properties"), text);
    }

    @Test
    void optionsTakePrecedenceOverTheEnvironmentAndTheFile() throws IOException {
        Path file = file("num.partitions=2\nring.slots=8\njournal.bytes=8mb\n");
        BrokerConfig config = new BrokerConfigSources()
                .set("num.partitions=4")
                .environment(Map.of("SPLASHDAM_NUM_PARTITIONS", "3", "SPLASHDAM_RING_SLOTS", "16", "PATH", "/bin"))
                .file(file)
                .load();
        assertThat(config.numPartitions()).isEqualTo(4);
        assertThat(config.ring().slots()).isEqualTo(16);
        assertThat(config.storage().journalBytes()).isEqualTo(8 << 20);
    }

    @Test
    void messagesContainTheSourceOfTheValue() throws IOException {
        Path file = file("# ours\n\n  num.partitions = none\n");
        assertThatThrownBy(() -> new BrokerConfigSources().file(file).load())
                .hasMessage(
                        "num.partitions=none (from broker.properties, line 3): expected a whole number, at least 1");
        assertThatThrownBy(() -> new BrokerConfigSources()
                        .environment(Map.of("SPLASHDAM_LOG_RETENTION_MSS", "1"))
                        .load())
                .hasMessage(
                        "log.retention.mss=1 (from SPLASHDAM_LOG_RETENTION_MSS): there is no such setting; did you mean log.retention.ms?");
        assertThatThrownBy(() -> new BrokerConfigSources()
                        .flag("listeners", "PLAINTEXT://0.0.0.0:9092", "--listen")
                        .load())
                .hasMessageStartingWith(
                        "listeners=PLAINTEXT://0.0.0.0:9092 (from --listen): clients cannot connect to a wildcard address");
    }

    @Test
    void variablesOfTheLauncherAndKubernetesAreIgnored() {
        BrokerConfig config = new BrokerConfigSources()
                .environment(Map.of(
                        "SPLASHDAM_JAVA_OPTS", "-Xmx1g",
                        "SPLASHDAM_APP_JAVA_OPTS", "-Xmx1g",
                        "SPLASHDAM_SERVICE_HOST", "10.0.0.1",
                        "SPLASHDAM_SERVICE_PORT_KAFKA", "9092",
                        "SPLASHDAM_PORT", "tcp://10.0.0.1:9092",
                        "SPLASHDAM_PORT_9092_TCP_ADDR", "10.0.0.1"))
                .load();
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void unreadableFilesAreReported() throws IOException {
        assertThatThrownBy(() -> new BrokerConfigSources().file(directory.resolve("absent")))
                .hasMessageEndingWith("absent: the file does not exist");
        Path latin = Files.write(directory.resolve("latin"), "broker.rack=Köln".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> new BrokerConfigSources().file(latin))
                .hasMessageEndingWith("is not encoded in UTF-8; save it with this encoding");
        assertThatThrownBy(() -> new BrokerConfigSources().file(file("a=\\u12")))
                .hasMessageContaining("is not a valid properties file");
        assertThatThrownBy(() -> new BrokerConfigSources().set("=1")).hasMessageContaining("expected key=value");
    }
}
