package io.splashdam.connect.format;

import org.jspecify.annotations.Nullable;

/** Describes how a file is divided into records. Immutable and thread-safe. */
public sealed interface FileFormat permits RecordFormat, ParquetRows, WholeFiles {
    /** Returns the field that becomes the key, or null. */
    default @Nullable String key() {
        return null;
    }

    /** Returns this format with another key field, or without keys if {@code field} is null. A format without fields stays as it is. */
    default FileFormat withKey(@Nullable String field) {
        return this;
    }
}
