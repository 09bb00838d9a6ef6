package io.splashdam.connect.exports;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Programs;
import io.splashdam.connect.jdbc.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Reads what the installed versions of psql, sqlite3, DuckDB and pandas export. */
@Tag("soak")
class RealExportsIT {
    @TempDir
    static Path directory;

    @BeforeAll
    static void export() throws Exception {
        require("psql", "psql", "--version");
        require("sqlite3", "sqlite3", "--version");
        require("python3 with pandas and duckdb", "python3", "-c", "import pandas, duckdb");
        String script = ExportedTable.resources().resolve("export.sh").toString();
        Path log = directory.resolve("export.log");
        try (Postgres postgres = Postgres.start()) {
            ProcessBuilder export = new ProcessBuilder("sh", script)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            export.environment().put("PGHOST", "127.0.0.1");
            export.environment().put("PGPORT", Integer.toString(postgres.port()));
            export.environment().put("PGUSER", "splashdam");
            export.environment().put("PGDATABASE", "postgres");
            int status = export.start().waitFor();

            assertThat(status).as(Files.readString(log)).isZero();
        }
    }

    private static void require(String what, String... command) throws InterruptedException {
        ProcessBuilder check =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            if (check.start().waitFor() != 0) {
                Programs.missing(what);
            }
        } catch (IOException e) {
            Programs.missing(what);
        }
    }

    @ParameterizedTest
    @FieldSource("io.splashdam.connect.exports.ExportedTable#FILES")
    void eachExportFitsTheSameRecord(String file) throws IOException {
        ExportedTable.assertIsRead(directory.resolve(file));
    }
}
