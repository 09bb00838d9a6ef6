package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Converts the JSON of a sample for a topic whose reader has a serde with a schema, such as Avro or Protobuf. The schemas stay
 * in the directory of the benchmark. Thread-safe.
 */
final class SchemaRecords {
    private final String topic;
    private final List<PipelineApplication> readers;
    private volatile UnaryOperator<byte[]> keys = UnaryOperator.identity();
    private volatile UnaryOperator<byte[]> values = UnaryOperator.identity();

    SchemaRecords(String topic, PartGraph graph) {
        this.topic = topic;
        this.readers = graph.applications().stream()
                .filter(app -> app.outline().readsWithSchema(topic))
                .toList();
    }

    boolean hasSchema() {
        return !readers.isEmpty();
    }

    /** Must be called before the sources start. Throws an {@link IllegalArgumentException} if a serde has no schema of its own. */
    void useSerdesOf(PipelineInstance instance) {
        for (PipelineApplication reader : readers) {
            ManagedApplication app = instance.app(reader.id());
            keys = app.schemaWriter(reader.outline(), topic, true).orElse(keys);
            values = app.schemaWriter(reader.outline(), topic, false).orElse(values);
        }
    }

    SourceRecord convert(SourceRecord json) {
        byte[] key = json.key();
        byte[] value = json.value();
        return new SourceRecord(
                json.partition(),
                json.timestampMs(),
                key == null ? null : keys.apply(key),
                value == null ? null : values.apply(value),
                json.headers());
    }

    /** Returns a source that writes the converted rows of a lookup table once. */
    SourceConnector tableOf(Sample rows) {
        return new SourceConnector() {
            @Override
            public String system() {
                return "its sample";
            }

            @Override
            public Source open(Context context) {
                Iterator<Sample.Row> left = rows.rows().iterator();
                return (output, maxBytes) -> {
                    for (long bytes = 0; left.hasNext() && bytes < maxBytes; ) {
                        SourceRecord record = convert(left.next().record());
                        output.add(topic, record);
                        bytes += Sample.sizeOf(record);
                    }
                    return left.hasNext();
                };
            }
        };
    }
}
