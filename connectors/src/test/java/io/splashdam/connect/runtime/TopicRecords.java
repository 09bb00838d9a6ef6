package io.splashdam.connect.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Column;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes the records of topics as strings, on an embedded log or a Kafka cluster. */
public final class TopicRecords {
    private TopicRecords() {}

    /**
     * Returns the values of a topic. Waits for {@code count} records, and also returns those that were read with them.
     */
    public static List<String> values(LogClient logClient, String topic, int count) {
        List<String> values = new ArrayList<>();
        try (RecordSource source = logClient.source(ProcessingGuarantee.EXACTLY_ONCE)) {
            for (int i = 0; i < logClient.partitionCount(topic); i++) {
                source.assign(new TopicPartition(topic, i), 0);
            }
            int empty = 0;
            while (empty < (values.size() < count ? 100 : 3)) {
                SourceBatch batch = source.poll(100);
                empty = batch == null ? empty + 1 : 0;
                RecordBatch rows = batch == null ? new RecordBatch() : batch.records();
                for (int row = 0; row < rows.count(); row++) {
                    values.add(text(rows.values(), row));
                }
            }
        }
        return values;
    }

    private static String text(Column column, int row) {
        return column.isNull(row)
                ? null
                : new String(column.bytes(), column.at(row), column.length(row), StandardCharsets.UTF_8);
    }
}
