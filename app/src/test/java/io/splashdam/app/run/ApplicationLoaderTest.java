package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.internal.graph.ApplicationLoader;
import io.splashdam.schemas.serde.SchemaSerdes;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationLoaderTest {
    @TempDir
    Path classes;

    private ApplicationLoader loader() throws Exception {
        return new ApplicationLoader(new URL[] {classes.toUri().toURL()});
    }

    @ParameterizedTest
    @CsvSource({"com.google.gson, Gson", "org.apache.parquet, ParquetReadOptions"})
    void anApplicationKeepsItsOwnVersionOfALibrary(String library, String name) throws Exception {
        Path source = Files.writeString(
                classes.resolve(name + ".java"),
                "package " + library + "; public class " + name + " { public int own; }");
        ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString());

        try (var loader = loader()) {
            assertThat(loader.loadClass(library + "." + name)).hasDeclaredFields("own");
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void theSerdesUseTheLibrariesOfTheApplication() throws Exception {
        try (var loader = loader()) {
            Class<?> serdes = loader.loadClass(SchemaSerdes.class.getName());
            var serde = (Serde<String>) serdes.getMethod("avro", Class.class).invoke(null, String.class);
            serde.configure(Map.of("schema.registry.url", "mock://"), false);

            assertThat(serdes.getMethod("avro", loader.loadClass("org.apache.avro.Schema")))
                    .isNotNull();
            assertThat(serde.deserializer().deserialize("t", serde.serializer().serialize("t", "ada")))
                    .isEqualTo("ada");
        }
    }
}
