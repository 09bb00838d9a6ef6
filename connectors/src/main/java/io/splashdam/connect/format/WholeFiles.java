package io.splashdam.connect.format;

/** Reads each file as one record, with the name of the file as its key. The value has the bytes as they are stored. */
public record WholeFiles() implements FileFormat {}
