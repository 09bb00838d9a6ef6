package io.splashdam.connect.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.definition.ConnectorProperties;
import io.splashdam.pipeline.definition.PipelineFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceTypesTest {
    @Test
    void aFollowedFileCannotBeOneRecord() {
        var settings = new ConnectorProperties("source.in.", Map.of("type", "log", "path", "in", "format", "whole"));

        assertThatThrownBy(() -> SourceTypes.of(settings)).hasMessageContainingAll("format=whole", "type=files");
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
}
