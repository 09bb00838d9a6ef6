package io.splashdam.app.schemas;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.shell.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaFileReaderTest {
    @Test
    void aPropertyMayBeNamedLikeAReference(@TempDir Path home) throws Exception {
        Path schema =
                Files.writeString(home.resolve("link.json"), "{\"properties\": {\"$ref\": {\"type\": \"string\"}}}");

        assertThatCode(() -> SchemaFileReader.read(schema)).doesNotThrowAnyException();
    }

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
