package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryIT {
    public static void main(String[] args) {
        NativeLibrary.load();
    }

    @Test
    void theTemporaryDirectoryMayBeRelative(@TempDir Path directory) throws Exception {
        var java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=tmp",
                "-cp",
                System.getProperty("java.class.path"),
                NativeLibraryIT.class.getName());
        java.environment().remove("ROCKSDB_SHAREDLIB_DIR");

        Process process =
                java.directory(directory.toFile()).redirectErrorStream(true).start();
        String output = process.inputReader().readAllAsString();

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(directory.resolve("tmp")).isNotEmptyDirectory();
    }
}
