package io.splashdam.connect.internal.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.internal.graph.ConnectorProperties;
import io.splashdam.pipeline.internal.graph.PipelineFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceTypesTest {
    @Test
    void aFollowedFileCannotBeOneRecord() {
        var settings = new ConnectorProperties("source.in.", Map.of("type", "log", "path", "in", "format", "whole"));

        assertThatThrownBy(() -> SourceTypes.of(settings)).hasMessageContainingAll("format=whole", "type=files");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            secret=hidden                           | signature is missing
            signature=hidden                        | signature is unknown
            signature=github                        | secret is empty
            signature=standard secret=whsec_hidden! | secret is not Base64
            signature=standard secret=whsec_        | secret is not Base64
            header.authorization=login              | header.authorization=login: this would write secrets
            header.X-Event=                         | header.X-Event=: expected the names
            header.A=event header.B=event           | header.B=event: this field already has the header A
            """)
    void wrongSettingsOfAWebhookAreRefusedWithoutTheSecret(String settings, String message) {
        Map<String, String> keys = new TreeMap<>(Map.of("type", "http"));
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            keys.put(parts[0], parts[1]);
        }

        assertThatThrownBy(() -> SourceTypes.of(new ConnectorProperties("source.in.", keys)))
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("hidden")
                .hasNoCause();
    }

    /** See https://github.com/risingwavelabs/risingwave/issues/11156. */
    @Test
    void aTabCanBeTheSeparator(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("p.properties"), "csv.separator=\\t\n");

        // A shell passes the backslash of --set unchanged.
        for (String tab : List.of(PipelineFile.read(file).get("csv.separator"), "\\t")) {
            var settings = new ConnectorProperties(
                    "source.in.", Map.of("type", "log", "path", "in", "format", "csv", "csv.separator", tab));

            assertThat(((LogFiles) SourceTypes.of(settings)).format()).isEqualTo(new CsvLines('\t', null));
        }
    }

    @Test
    void aFileOfNotepadKeepsItsFirstKeyAndLosesNoBackslash(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("p.properties");
        Files.writeString(file, "\uFEFFapplication.id=stock\r\nsource.in.path=in\\\\a.csv\r\n");
        assertThat(PipelineFile.read(file)).isEqualTo(Map.of("application.id", "stock", "source.in.path", "in\\a.csv"));

        for (String path : List.of("out\\totals", "C:\\Data", "C:\\users", "in\\*.csv")) {
            Files.writeString(file, "# C:\\x\r\nsink.out.directory = " + path + "\r\n");
            assertThatThrownBy(() -> PipelineFile.read(file)).hasMessageContainingAll("line 2", "backslash");
        }
    }
}
