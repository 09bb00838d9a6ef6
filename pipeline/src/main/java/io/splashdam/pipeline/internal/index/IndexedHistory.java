package io.splashdam.pipeline.internal.index;

import io.splashdam.pipeline.connector.SourceHistory;

/** Represents the topic of a source that has a place for an index of its records. Thread-safe. */
public interface IndexedHistory extends SourceHistory {
    IndexDirectory directory();

    /** Returns a text that changes when the topic loses its oldest records, or is created again. */
    String beginning();
}
