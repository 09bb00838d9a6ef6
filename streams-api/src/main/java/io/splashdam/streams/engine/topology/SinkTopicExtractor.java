package io.splashdam.streams.engine.topology;

import io.splashdam.streams.processor.TopicNameExtractor;

/**
 * Chooses the topic of each record that a sink writes. The graph only stores it; the package {@code operator} knows how
 * to call it.
 */
public interface SinkTopicExtractor {
    /** Returns the object that the application has provided. */
    TopicNameExtractor<?, ?> given();
}
