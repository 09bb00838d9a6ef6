package io.splashdam.engine.topology;

/**
 * Chooses the topic of each record that a sink writes. The graph only stores it; the package {@code operator} knows how
 * to call it.
 */
public interface SinkTopicExtractor {
    /** Returns the text that stands for it in the description of a topology. */
    String description();
}
