package io.splashdam.connect.exports;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Reads the files that psql 15, sqlite3 3.40, DuckDB 1.5 and pandas 3.0 have written. */
class ExportsTest {
    @ParameterizedTest
    @FieldSource("io.splashdam.connect.exports.ExportedTable#FILES")
    void eachExportFitsTheSameRecord(String file) throws Exception {
        ExportedTable.assertIsRead(ExportedTable.resources().resolve(file));
    }
}
