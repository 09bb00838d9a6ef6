package io.splashdam.streams.engine.task;

import java.util.List;
import org.apache.kafka.common.header.Header;

/** Writes the records of a changelog with the same headers. */
record OutputWithHeader(Outputs.TopicOutput changelog, List<Header> headers) implements Outputs.TopicOutput {
    @Override
    public int partitionCount() {
        return changelog.partitionCount();
    }

    @Override
    public void append(
            int partition,
            long timestampMs,
            byte[] key,
            int keyAt,
            int keyLength,
            byte[] value,
            int valueAt,
            int valueLength,
            List<Header> ignored) {
        changelog.append(partition, timestampMs, key, keyAt, keyLength, value, valueAt, valueLength, headers);
    }
}
