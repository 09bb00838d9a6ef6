package io.splashdam.connect.internal.types;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.connect.http.HttpSource;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.pipeline.connector.SourceConnector;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the sources of a benchmark, which leave their input as it is. */
final class ReadOnlySources {
    private ReadOnlySources() {}

    /** A feed that moves its files is not among these, because the real pipeline has moved most of its files. */
    static Optional<SourceConnector> of(SourceConnector original) {
        if (original instanceof LogFiles tail) {
            return Optional.of(ofSample(tail, tail.path(), null));
        }
        boolean onlyReads = (original instanceof DataFiles files && files.folder() == null)
                || original instanceof JdbcSource
                || original instanceof JdbcTableSource;
        return onlyReads ? Optional.of(original) : Optional.empty();
    }

    static SourceConnector ofSample(@Nullable SourceConnector original, Path file, @Nullable String keyField) {
        DataFiles files = like(original, DataFiles.feed(file).withoutIds());
        return keyField == null ? files : files.as(withKey(files.format(), keyField));
    }

    private static DataFiles like(@Nullable SourceConnector original, DataFiles sample) {
        if (original instanceof DataFiles it && !(it.format() instanceof WholeFiles)) {
            return sample.as(it.format())
                    .withHivePartitioning(it.hasHivePartitioning())
                    .withFileNameField(it.fileNameField())
                    .withCharset(it.charset())
                    .withMaxRecordBytes(it.maxRecordBytes());
        }
        if (original instanceof LogFiles it) {
            return sample.as(it.format()).withCharset(it.charset()).withMaxRecordBytes(it.maxRecordBytes());
        }
        return sample.as(byExtension(sample.path(), keyOf(original)));
    }

    private static FileFormat byExtension(Path file, @Nullable String key) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        if (name.endsWith(".csv")) {
            return CsvLines.of(key);
        }
        return name.endsWith(".parquet") ? ParquetRows.of(key) : new JsonLines(key);
    }

    private static @Nullable String keyOf(@Nullable SourceConnector original) {
        if (original instanceof HttpSource http) {
            return http.key();
        }
        if (original instanceof JdbcTableSource table && table.keyColumns().size() == 1) {
            return table.keyColumns().get(0);
        }
        return original instanceof JdbcSource rows ? rows.incrementing() : null;
    }

    private static FileFormat withKey(FileFormat format, String key) {
        if (format instanceof CsvLines csv) {
            return csv.withKey(key);
        }
        return format instanceof ParquetRows ? ParquetRows.of(key) : new JsonLines(key);
    }
}
