package io.splashdam.engine.task;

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
    interface TopicOutput {
        /** Lets the output choose the partition; see {@link #hasPartitioner}. */
        int ANY_PARTITION = -1;

        /** Returns true if the application has configured how the producer chooses partitions. */
        default boolean hasPartitioner() {
            return false;
        }

        /** Returns the number of partitions of the topic. */
        int partitionCount();

        /** Returns the maximum size of a record in bytes, including about 100 bytes for the header of its batch. */
        default int maxRecordBytes() {
            return Integer.MAX_VALUE;
        }

        /** Returns true if the topic rejects records without a key, because it is compacted. */
        default boolean requiresKeys() {
            return false;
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
