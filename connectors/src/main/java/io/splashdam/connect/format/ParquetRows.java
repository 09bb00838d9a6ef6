package io.splashdam.connect.format;

import org.jspecify.annotations.Nullable;

/**
 * Reads each row of a Parquet file as a JSON object: {@code DataFiles.feed(directory).as(ParquetRows.of("id"))}. Requires
 * {@code io.splashdam:splashdam-parquet}.
 *
 * @param key the column whose text becomes the key; null for no key
 */
public record ParquetRows(@Nullable String key) implements FileFormat {
    /** Returns the format with a column as the key, or without keys if {@code key} is null. */
    public static ParquetRows of(@Nullable String key) {
        return new ParquetRows(key);
    }

    @Override
    public ParquetRows withKey(@Nullable String column) {
        return new ParquetRows(column);
    }
}
