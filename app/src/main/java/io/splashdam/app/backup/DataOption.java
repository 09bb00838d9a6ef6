package io.splashdam.app.backup;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** {@code --data}: the broker's data directory, with the defaults of {@code splashdam broker}. */
final class DataOption {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "${env:SPLASHDAM_LOG_DIRS:-./splashdam-data}",
            description = "The broker's data directory (default: SPLASHDAM_LOG_DIRS, or ./splashdam-data).")
    private Path directory = Path.of("");

    Path directory() {
        return directory;
    }
}
