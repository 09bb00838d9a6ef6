package io.splashdam.pipeline.internal.task;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkConnector.Decoding;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class SinkDecoderTest {
    /** Decodes a record with a schema. It fails before it needs a sink. */
    public static final class Probe implements Callable<Object> {
        @Override
        public Object call() throws Exception {
            var record = new SinkRecord(new TopicPartition("t", 0), 0, 0, null, new byte[] {0, 0, 0, 0, 1}, List.of());
            SinkConnector connector = new SinkConnector() {
                @Override
                public Sink open(Context context) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public Decoding decoding() {
                    return Decoding.VALUES;
                }
            };
            new SinkDecoder(
                            connector,
                            ConnectSettings.defaults(),
                            Map.of(),
                            Map.of("schema.registry.url", "http://127.0.0.1:1"))
                    .write(null, List.of(record), Map.of());
            return record;
        }
    }

    @Test
    void onlyARecordWithASchemaNeedsTheOptionalJars() throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(new File(entry).toURI().toURL());
        }
        try (var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.startsWith("io.splashdam.schemas.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        }) {
            var probe = (Callable<?>)
                    loader.loadClass(Probe.class.getName()).getConstructor().newInstance();

            assertThatThrownBy(probe::call).hasMessageContaining("add the dependency io.splashdam:splashdam-schemas");
        }
    }
}
