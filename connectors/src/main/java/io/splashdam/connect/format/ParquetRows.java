package io.splashdam.connect.format;

import org.jspecify.annotations.Nullable;

/**
 * Reads each row of a Parquet file as a JSON object: {@code DataFiles.feed(directory).as(ParquetRows.of("id"))}. Requires
 * {@code io.splashdam:splashdam-parquet}.
 *
 * <p>Times are ISO 8601, decimals have the scale of their column, lists are arrays, and structs and maps are objects. A
 * timestamp without a zone fits a {@code LocalDateTime}. Files may be compressed with snappy, zstd, lz4 or gzip.
 *
 * @param key the column whose text becomes the key; null for no key
 * @param readsBinaryAsString see {@link #withBinaryAsString}
 */
public record ParquetRows(@Nullable String key, boolean readsBinaryAsString) implements FileFormat {
    /** Creates the format of files that annotate their columns of text. */
    public ParquetRows(@Nullable String key) {
        this(key, false);
    }

    /** Returns the format with a column as the key, or without keys if {@code key} is null. */
    public static ParquetRows of(@Nullable String key) {
        return new ParquetRows(key);
    }

    @Override
    public ParquetRows withKey(@Nullable String column) {
        return new ParquetRows(column, readsBinaryAsString);
    }

    /**
     * Returns a copy that reads binary columns without an annotation as UTF-8. Impala and old versions of Hive write texts so.
     *
     * <p>Without this declaration, such texts are bytes. The source stops if a class of the pipeline has a {@code String} for such a
     * column, and keys and other readers get hexadecimal digits. Declare real bytes as {@code byte[]}.
     */
    public ParquetRows withBinaryAsString() {
        return new ParquetRows(key, true);
    }
}
