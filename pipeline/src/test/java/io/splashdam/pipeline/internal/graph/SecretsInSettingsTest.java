package io.splashdam.pipeline.internal.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsInSettingsTest {
    @TempDir
    Path secrets;

    @Test
    void connectorsAndClientsReadSecretsFromFiles() throws IOException {
        Files.writeString(secrets.resolve("password"), "hunter2\n");
        String placeholder = "${directory:" + secrets + ":password}";

        var connector = new ConnectorProperties("sink.out.", Map.of("password", placeholder));
        var pipeline = PipelineSettings.of(Map.of("bootstrap", "broker:9092", "ssl.key.password", placeholder), true);

        assertThat(connector.required("password")).isEqualTo("hunter2");
        assertThat(pipeline.clientSettings()).containsEntry("ssl.key.password", "hunter2");
    }

    @Test
    void missingFileOnlyMattersToARun() {
        String placeholder = "${directory:" + secrets + ":missing}";
        Map<String, String> keys = Map.of("ssl.key.password", placeholder, "sink.out.password", placeholder);

        assertThat(PipelineSettings.of(keys, false).connectors()).containsEntry("sink.out.password", "missing");
        assertThatThrownBy(() -> PipelineSettings.of(keys, true))
                .hasMessageContainingAll("ssl.key.password", "missing cannot be read");
    }
}
