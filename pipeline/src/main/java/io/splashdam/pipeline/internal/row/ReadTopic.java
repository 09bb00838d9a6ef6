package io.splashdam.pipeline.internal.row;

import io.splashdam.pipeline.connector.SourceHistory;

/** Is implemented by the history that a source gets in a pipeline, which knows the readers of its topic. */
public interface ReadTopic extends SourceHistory {
    TopicReaders readers();

    /** Returns the readers for any history. */
    static TopicReaders readersOf(SourceHistory history) {
        return history instanceof ReadTopic topic ? topic.readers() : TopicReaders.UNKNOWN;
    }
}
