package io.splashdam.app.schemas;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.shell.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaFileReaderTest {
    @Test
    void aReferenceCannotPublishAFileOutsideOfTheProject(@TempDir Path home) throws Exception {
        Files.writeString(home.resolve("login.json"), "{\"password\": \"secret\"}");
        Path schema = Files.createDirectory(home.resolve("project")).resolve("order.json");
        Files.writeString(schema, "{\"$ref\": \"../login.json\"}");

        assertThatThrownBy(() -> SchemaFileReader.read(schema))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("../login.json leads out");
    }
}
