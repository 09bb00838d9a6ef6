package io.splashdam.perf.topology;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.workload.Inputs.InputReceiver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Provides the topics of a broker to the driver. Requests that fail throw unchecked exceptions. */
public interface TopicAccess {
    /** The number of partitions of every topic. */
    int PARTITIONS = 6;

    /** Creates a topic without a retention time, because the timestamps of the inputs are in the past. */
    void create(String topic) throws LoadFailure;

    /**
     * Opens a writer. It partitions by key as Kafka's clients do.
     *
     * @param isBatched true waits for full batches, and false sends records as soon as possible
     */
    Writer writer(List<String> topics, boolean isBatched);

    /** Opens a reader at the beginning of a topic. It returns only committed records. */
    Reader reader(String topic);

    /** Returns true if the offsets of a group are at the end of all partitions of the topics. */
    boolean hasCommittedAll(String group, List<String> topics);

    /** Deletes the topics whose names begin with a prefix. */
    void deleteAll(String prefix);

    /** Appends records. Used by one thread at a time. */
    interface Writer extends InputReceiver, AutoCloseable {
        /** Sends the appended records without blocking, if the writer has no thread of its own that does so. */
        default void sendOpenBatches() {}

        /** Blocks until all records are acknowledged, and throws an exception if one was rejected. */
        @Override
        void close();
    }

    /** Reads all partitions of a topic. */
    interface Reader extends AutoCloseable {
        /** Reads the available records. Waits up to {@code timeoutMs} if there are none. */
        void poll(long timeoutMs, Receiver receiver);

        /** Returns true if all committed records have been read. */
        boolean isAtEnd();

        @Override
        void close();
    }

    /** Receives the records of a reader. */
    interface Receiver {
        /** Receives one record, whose arrays are valid only during the call. A missing key is passed as an empty one. */
        void accept(byte[] key, byte @Nullable [] value);
    }
}
