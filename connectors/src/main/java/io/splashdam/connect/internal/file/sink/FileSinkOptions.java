package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.connector.FieldType;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of {@code FileSink}, which documents them.
 *
 * @param folders formats the timestamp of a record as the path of its folder; null if there are no folders
 */
public record FileSinkOptions(
        Path directory,
        String extension,
        long rollBytes,
        long rollMs,
        Format format,
        Map<String, FieldType> types,
        @Nullable DateTimeFormatter folders,
        ZoneId zone,
        boolean skipsNullValues,
        boolean escapesFormulas) {
    /** The content of the files. {@link Written} stores the names of these constants. */
    public enum Format {
        TEXT,
        JSON,
        CSV,
        PARQUET;

        public boolean hasColumns() {
            return this == CSV || this == PARQUET;
        }
    }

    Location location() {
        return Location.of(directory);
    }

    /** Returns the folder for a record, or an empty text if there are no folders. */
    String folderOf(long timestampMs) {
        return folders == null
                ? ""
                : folders.format(Instant.ofEpochMilli(timestampMs).atZone(zone));
    }
}
