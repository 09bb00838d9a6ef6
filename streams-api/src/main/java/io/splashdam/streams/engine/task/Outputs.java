package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import org.apache.kafka.common.header.Header;

/** Writes the records of sinks and changelogs to the log. Used by the task's thread. */
public interface Outputs {
    /**
     * Returns the output for a topic.
     *
     * @throws RuntimeException if the topic does not exist; the message contains the solution
     */
    TopicOutput topic(String topic);

    /** Returns true if records reach the log even if no commit follows. */
    default boolean writesWithoutCommit() {
        return false;
    }

    /** Writes records to one topic. */
    interface TopicOutput extends SinkTarget {
        @Override
        default void append(int partition, Row serialized) {
            Field key = serialized.key();
            Field value = serialized.value();
            append(
                    partition,
                    serialized.timestampMs(),
                    key.bytes(),
                    key.at(),
                    key.length(),
                    value.bytes(),
                    value.at(),
                    value.length(),
                    serialized.headers());
        }

        /**
         * Copies a record. It is written with the next commit.
         *
         * @param keyLength negative if the record has no key
         * @param valueLength negative if the record has no value
         */
        void append(
                int partition,
                long timestampMs,
                byte[] key,
                int keyAt,
                int keyLength,
                byte[] value,
                int valueAt,
                int valueLength,
                List<Header> headers);
    }
}
