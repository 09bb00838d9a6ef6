package io.splashdam.streams.engine.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApplicationFrameTest {
    private static final String ENGINE = "io.splashdam.streams.engine.operator.Output";

    @Test
    void framesOfDriversAreSkipped() {
        assertThat(frame(
                        "java.net.Socket",
                        "org.postgresql.Query",
                        "org.example.db.Lookup",
                        "org.example.Pages",
                        ENGINE))
                .startsWith("org.example.db.Lookup.");
    }

    @Test
    void aProcessorThatWaitsInTheEngineIsFound() {
        assertThat(frame("org.rocksdb.RocksDB", ENGINE, "Pages", ENGINE, "org.example.Upstream", ENGINE))
                .startsWith("Pages.");
    }

    @Test
    void withoutAFunctionItIsTheTopOfTheStack() {
        assertThat(frame("org.rocksdb.RocksDB", ENGINE, "java.lang.Thread")).startsWith("org.rocksdb.RocksDB.");
    }

    private static String frame(String... classes) {
        return ApplicationFrame.of(Stream.of(classes)
                .map(type -> new StackTraceElement(type, "run", "File.java", 1))
                .toArray(StackTraceElement[]::new));
    }
}
