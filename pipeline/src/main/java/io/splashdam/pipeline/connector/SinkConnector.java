package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Describes an external system to write to. Immutable; a new {@link Sink} is opened after each failure. */
public interface SinkConnector extends Connector {
    /**
     * Opens the target for writing.
     *
     * @throws RetriableFailure when the call may succeed later
     * @throws IOException for any other failure, with one line that says what failed, where, and what to do
     */
    Sink open(Context context) throws IOException;

    /** Returns the form in which the sink receives keys and values. */
    default Decoding decoding() {
        return Decoding.NOTHING;
    }

    /** Specifies which parts of a record are decoded. Each constant includes those before it. */
    enum Decoding {
        /** Keys and values have the bytes that they have in the topic. */
        NOTHING,
        /** A value with the id of a schema becomes one line of JSON, if there is a registry. */
        VALUES,
        /** If the class of the values is known, each field has the form of its {@link FieldType.Kind}, as a column needs it. */
        COLUMNS,
        /** The key of a record without a value becomes JSON, or a plain text if it is a single value. It needs a schema or a known class. */
        COLUMNS_AND_DELETED_KEYS,
        /** All keys are decoded in this way. */
        COLUMNS_AND_KEYS
    }

    /**
     * Holds the parameters for opening a sink.
     *
     * @param id identifies the connector among all that write to the same target: {@code application.id-name}
     * @param partitions the partitions that the connector reads
     * @param committed the consumer group's committed offsets, by partition. All records before them were written. A
     *     partition without a committed offset is missing
     * @param topicIds the ids of the topics, as far as the brokers report them. Offsets that the target has stored with
     *     another id belong to a topic that has been deleted
     */
    record Context(
            String id,
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> committed,
            Map<String, String> topicIds) {}
}
