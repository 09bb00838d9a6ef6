package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.Outputs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discards the dead letters of global stores. As in Kafka Streams they are not written, because every instance would
 * write the same ones. Global stores have no other outputs.
 */
final class GlobalOutputs implements Outputs, Outputs.TopicOutput {
    private static final Logger log = LoggerFactory.getLogger(GlobalOutputs.class);

    @Override
    public TopicOutput topic(String topic) {
        log.warn("Records that a global store skips are not written to the dead letter topic {}", topic);
        return this;
    }

    @Override
    public int partitionCount() {
        return 1;
    }

    @Override
    public void append(int partition, Row serialized) {}
}
