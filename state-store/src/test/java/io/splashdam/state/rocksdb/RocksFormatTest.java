package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksFormatTest {
    /** An update of RocksDB can change its default format, which the previous release may be unable to read. */
    @Test
    void tablesHaveTheReleasedFormat(@TempDir Path directory) throws IOException {
        List<StoreSpec> specs = List.of(new StoreSpec("s", ValueLayout.PLAIN, true));
        RocksBackend.open(directory, specs, RocksMemory.shared(32 << 20)).close();

        List<String> options = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "OPTIONS-*")) {
            for (Path file : files) {
                options.addAll(Files.readAllLines(file));
            }
        }
        assertThat(options.stream().map(String::strip).filter(line -> line.startsWith("format_version=")))
                .as("set the earlier format in RocksOptions, or raise the version of the state directory")
                .containsOnly("format_version=7");
    }
}
