package io.splashdam.connect.internal.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.file.FileSink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.ConnectorProperties;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSinkSettingsTest {
    private static SinkConnector fileSink(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("type", "file", "directory", "out"));
        return SinkTypes.of(new ConnectorProperties("sink.out.", all));
    }

    @Test
    void exactTextsInCsvDoNotChangeTheFingerprint() {
        FileSink csv = FileSink.into("out").as(FileSink.Format.CSV);

        assertThat(fileSink(Map.of("format", "csv", "csv.escape.formulas", "false")))
                .hasFieldOrPropertyWithValue("escapesFormulas", false);
        assertThat(csv.withoutFormulaEscapes().fingerprint()).isEqualTo(csv.fingerprint());
    }

    @Test
    void theSettingsOfAFileSinkEqualItsMethods() {
        assertThat(fileSink(Map.of(
                        "format",
                        "parquet",
                        "folders",
                        "date",
                        "folders.timezone",
                        "Europe/Berlin",
                        "types",
                        "price:decimal(10, 2), zip code: text")))
                .isEqualTo(FileSink.into(Path.of("out"))
                        .as(FileSink.Format.PARQUET)
                        .withFolders(FileSink.Folders.DATE, ZoneId.of("Europe/Berlin"))
                        .withType("price", "decimal(10,2)")
                        .withType("zip code", "text"));
    }

    @ParameterizedTest
    @CsvSource({
        "format, xml, parquet",
        "folders, week, month",
        "folders.timezone, Mars, Europe/Berlin",
        "types, a, FIELD:TYPE",
        "types, a:money, decimal"
    })
    void anInvalidSettingNamesTheChoices(String key, String value, String choice) {
        assertThatThrownBy(() -> fileSink(Map.of(key, value))).hasMessageContaining(choice);
    }
}
