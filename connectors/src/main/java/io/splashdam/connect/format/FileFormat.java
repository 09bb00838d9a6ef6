package io.splashdam.connect.format;

/** Describes how a file is divided into records. Immutable and thread-safe. */
public sealed interface FileFormat permits RecordFormat, ParquetRows, WholeFiles {}
