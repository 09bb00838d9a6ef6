package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassLoadingTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            AVRO; {"type":"record","name":"R","fields":[]}; com.google|com.networknt
            PROTOBUF; message M {}; org.apache.avro|com.networknt
            JSON; {}; org.apache.avro|com.google
            """)
    void aFormatWorksWithoutTheLibrariesOfTheOthers(String format, String text, String excluded) throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            path.add(new File(entry).toURI().toURL());
        }
        try (var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.matches("(" + excluded + ").*")) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        }) {
            Class<?> types = loader.loadClass(SchemaType.class.getName());
            Class<?> parsed = loader.loadClass(ParsedSchema.class.getName());

            Object schema = types.getMethod("parse", String.class, Map.class)
                    .invoke(types.getField(format).get(null), text, Map.of());
            Object payload =
                    parsed.getMethod("fromJson", String.class, String.class).invoke(schema, "{}", null);

            assertThat(parsed.getMethod("toJson", ByteBuffer.class).invoke(schema, ByteBuffer.wrap((byte[]) payload)))
                    .isEqualTo("{}");
            assertThat(parsed.getMethod("whyCannotRead", parsed).invoke(schema, schema))
                    .isEqualTo(List.of());
        }
    }
}
