package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.SinkTopicExtractor;

/** Chooses the topic to which a sink writes a record. All tasks use the same instance. */
public interface RowTopicExtractor extends SinkTopicExtractor {

    /** Returns the topic for a row. */
    String topic(Row row);
}
