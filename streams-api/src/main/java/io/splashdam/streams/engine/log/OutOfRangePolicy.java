package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.OptionalLong;

/** Decides where a source continues if its position is not in the log. Called by the thread that polls. */
@FunctionalInterface
public interface OutOfRangePolicy {
    /**
     * Returns the offset at which reading continues, or throws an exception if it must not continue.
     *
     * @param position the offset that could not be read
     * @param truncatedAt the offset at which the log was truncated by an unclean leader election, if that is the cause
     */
    long continueAt(TopicPartition partition, long position, OptionalLong truncatedAt);

    /** Called when a topic has been deleted and created again. The source returns no more records of that name. */
    default void onCreatedAgain(String topic) {
        throw new LogAccessFailure("Topic " + topic + " has been deleted and created again; restart its reader", null);
    }

    /**
     * Returns the policy of readers without {@code auto.offset.reset}. It passes over deleted records, and fails if the
     * records that have been read belong to an earlier topic with the same name.
     */
    static OutOfRangePolicy skippingDeleted(LogClient logClient) {
        return (partition, position, truncatedAt) -> truncatedAt.orElseGet(() -> {
            long beginning = logClient.beginningOffset(partition);
            if (position > beginning) {
                throw new LogAccessFailure(
                        partition + " has been read up to offset " + position + ", but no longer contains those"
                                + " records. Its topic was probably deleted and created again; restart the application",
                        null);
            }
            return beginning;
        });
    }
}
