package io.splashdam.streams.engine.topology;

/**
 * Extracts the timestamp of each record that a source reads. The graph only stores it; the package {@code operator}
 * knows how to call it.
 */
public interface SourceTimestampExtractor {}
