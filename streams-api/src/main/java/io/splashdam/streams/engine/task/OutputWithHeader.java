package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import org.apache.kafka.common.header.Header;

/** Writes the records of a changelog with the same headers, which replace those of their rows. */
record OutputWithHeader(Outputs.TopicOutput changelog, List<Header> headers) implements Outputs.TopicOutput {
    @Override
    public int partitionCount() {
        return changelog.partitionCount();
    }

    @Override
    public void append(int partition, Row serialized) {
        serialized.setHeaders(headers);
        changelog.append(partition, serialized);
    }
}
