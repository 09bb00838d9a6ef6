package io.splashdam.pipeline.internal.index;

/** Stands for an id, a key or a line: the first 128 bits of its SHA-256. */
public record Digest(long high, long low) {}
