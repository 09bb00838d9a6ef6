package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes an external system to write to. Immutable; a new {@link Sink} is opened after each failure. */
public interface SinkConnector {
    /**
     * Opens the target for writing.
     *
     * @throws RetriableFailure when the call may succeed later
     * @throws IOException for any other failure, with one line that says what failed, where, and what to do
     */
    Sink open(Context context) throws IOException;

    /** Returns the type of the connector with its file, table or host, for people. It must not contain credentials. */
    default String system() {
        return getClass().getSimpleName();
    }

    /**
     * Returns the settings that determine the content of the target, such as its name and its key. If the text changes, the
     * sink counts as changed. It must not contain credentials, timeouts or sizes of batches.
     */
    default String fingerprint() {
        return system();
    }

    /**
     * Returns what a recalculation can do with the target, and changes nothing. Only after {@link Replacement.Kind#OWN} is the
     * sink opened with a {@link Context#replacement}.
     *
     * @throws IOException if the target has to be asked, and is not available
     */
    default Replacement replacement(Replacement.Request request) throws IOException {
        return new Replacement(Replacement.Kind.FOREIGN, system() + " keeps what it has received");
    }

    /**
     * Returns the id of the log that {@link #setOwner} has recorded for a pipeline, and changes nothing. The result is absent if
     * the target is missing or empty. A pipeline with another log is refused. Called at each start, so it has to be fast.
     *
     * @param pipeline the id of the pipeline. The {@linkplain Context#id ids} of its sinks begin with it and a hyphen
     */
    default Optional<String> owner(String pipeline) throws IOException {
        return Optional.empty();
    }

    /**
     * Records in the target that the results of a pipeline come from a log. If another log was recorded, its open sinks must
     * not write any more. Called each time before a pipeline opens the sink. Failures are those of {@link #open}.
     *
     * @param log a text of at most 36 characters
     */
    default void setOwner(String pipeline, String log) throws IOException {}

    /**
     * Returns true if the target has been removed since the sink was last opened, and the sink would not write the earlier records
     * again by itself. Called at each start of a sink that has written records, so it has to be fast.
     *
     * @param id the {@linkplain Context#id id} of the sink
     */
    default boolean isTargetRemoved(String id) {
        return false;
    }

    /** Lets the sink continue without its earlier records, so that {@link #isTargetRemoved} returns false. */
    default void acceptRemovedTarget(String id) throws IOException {}

    /**
     * Returns a target of the same kind for the generated records of {@code perf --include-sink}, and changes nothing. If there
     * is none, these records are written to the real target.
     *
     * @param id the {@linkplain Context#id id} of the sink, which is the same in each load
     * @param directory a temporary directory for all sinks of the load, which is deleted afterwards
     */
    default Optional<ScratchTarget> scratchTarget(String id, Path directory) {
        return Optional.empty();
    }

    /**
     * Returns the fields of a JSON value that name the row that a record replaces, or an empty list if the key of the record
     * names the row. The result is absent if the target only appends. A return to a savepoint uses it to correct the rows.
     *
     * @throws IOException if the target has to be asked, and is not available
     */
    default Optional<List<String>> keyFields() throws IOException {
        return Optional.empty();
    }

    /** Returns true if the sink that continues is a {@link RewindableSink}. */
    default boolean isRewindable() {
        return false;
    }

    /** Returns what the sink receives instead of keys and values with the id of a schema, if there is a registry. */
    default Decoding decoding() {
        return Decoding.NOTHING;
    }

    /**
     * Returns true if the target has a column for each field. If the class of the values is known, each field then has
     * the form of its {@link FieldType.Kind}. Other sinks receive the JSON as it is in the topic.
     */
    default boolean hasColumns() {
        return false;
    }

    /** Specifies which parts of a record are decoded. */
    enum Decoding {
        NOTHING,
        /** A value becomes one line of JSON. */
        VALUES,
        /** In addition, the key of a record without a value becomes JSON too, or a plain text if it is a single value. This also applies to a key whose class is known. */
        VALUES_AND_DELETED_KEYS,
        /** All keys are decoded in this way. */
        VALUES_AND_KEYS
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
     * @param replacement null, unless the sink is opened to replace all that it has written. It then ignores its positions, and
     *     receives the topics from their beginning. Readers of the target see the old results until {@link Sink#publish}
     */
    record Context(
            String id,
            List<TopicPartition> partitions,
            Map<TopicPartition, Long> committed,
            Map<String, String> topicIds,
            Replacement.@Nullable Request replacement) {
        /** Creates the parameters of a sink that continues. */
        public Context(
                String id,
                List<TopicPartition> partitions,
                Map<TopicPartition, Long> committed,
                Map<String, String> topicIds) {
            this(id, partitions, committed, topicIds, null);
        }
    }
}
