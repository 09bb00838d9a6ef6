package io.splashdam.parquet.matrix;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import java.nio.file.Path;
import java.util.Locale;

/** A sink, and the source that reads its files or its table. */
enum Target {
    CSV,
    JSON,
    PARQUET,
    SQLITE,
    POSTGRESQL;

    /** Returns the name for the topic, the connector, and the folder or table of some rows. */
    String name(String rows) {
        return rows + "_" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns false if the target has columns of numbers, which keep the value of a decimal but not its scale. */
    boolean hasScales() {
        return this == CSV || this == JSON;
    }

    boolean isDatabase() {
        return this == SQLITE || this == POSTGRESQL;
    }

    SinkConnector sink(Path directory, String rows) throws Exception {
        return isDatabase()
                ? table(directory, rows).upserting("id")
                : FileSink.into(directory.resolve(name(rows))).as(Format.valueOf(name()));
    }

    JdbcSink table(Path directory, String rows) throws Exception {
        return JdbcSink.into(database(directory, rows), tableName(directory, rows))
                .creatingTable();
    }

    SourceConnector source(Path directory, String rows) throws Exception {
        if (isDatabase()) {
            return JdbcTableSource.of(database(directory, rows), tableName(directory, rows))
                    .keyedBy("id");
        }
        FileFormat format = this == CSV ? CsvLines.of("id") : this == JSON ? new JsonLines("id") : ParquetRows.of("id");
        return DataFiles.feed(directory.resolve(name(rows)))
                .movingTo(directory.resolve(name(rows)).resolve("done"))
                .as(format)
                .withSettleMs(0);
    }

    /** All seeds share the server of PostgreSQL, but each has its own directory. */
    static String tableName(Path directory, String rows) {
        return rows + "_" + directory.getFileName();
    }

    private Database database(Path directory, String rows) throws Exception {
        return this == SQLITE
                ? Database.at("jdbc:sqlite:" + directory.resolve(rows + ".db"))
                : Postgres.shared().database();
    }
}
