package io.splashdam.pipeline.perf;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import java.util.List;
import java.util.Map;

/** Takes the place of a sink. Its records are read and decoded as for that sink, which is never opened. */
record DiscardingSink(Decoding decoding, boolean hasColumns) implements SinkConnector {
    @Override
    public String system() {
        return "nothing";
    }

    @Override
    public Sink open(Context context) {
        return new Sink() {
            @Override
            public Map<TopicPartition, Long> positions() {
                return context.committed();
            }

            @Override
            public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) {}

            @Override
            public void close() {}
        };
    }
}
