package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads records from the log. Used by one thread, except {@link #wakeup}. */
public interface RecordSource extends AutoCloseable {
    /** Receives the offsets from which and to which a source moves, because its position is not in the log. */
    interface MoveListener {
        void onMoved(TopicPartition partition, long fromOffset, long toOffset);
    }

    /** Returns a new source of committed records. It passes over records that have been deleted, and reports each such move. */
    static RecordSource ofCommitted(LogClient logClient, MoveListener listener) {
        RecordSource source = logClient.source(ProcessingGuarantee.EXACTLY_ONCE);
        source.setOutOfRangePolicy((partition, position, truncatedAt) -> {
            long next = OutOfRangePolicy.skippingDeleted(logClient).continueAt(partition, position, truncatedAt);
            listener.onMoved(partition, position, next);
            return next;
        });
        return source;
    }

    /**
     * Replaces {@link OutOfRangePolicy#skippingDeleted}. Must be called before {@link #assign}. The source reports each
     * new position with an empty batch, so that it is committed.
     */
    default void setOutOfRangePolicy(OutOfRangePolicy policy) {}

    /**
     * Allows the source to decode a backlog on other threads, and to {@linkplain Codec#deserializeAhead deserialize} its values there.
     *
     * @param valueCodecs returns the codec that is likely to read the next values of a partition, or null. {@link #poll} calls it
     */
    default void decodeAhead(Function<TopicPartition, @Nullable Codec<?>> valueCodecs) {}

    /** Starts to read a partition from {@code offset}. */
    void assign(TopicPartition partition, long offset);

    /** Continues an assigned partition at another offset. Records that have been fetched from it are discarded. */
    void seek(TopicPartition partition, long offset);

    /**
     * Returns the next records of one of the assigned partitions, in the order of their offsets. Only committed records
     * are returned. The batch is valid until the next call.
     *
     * @param timeoutMs the maximum time to wait for records
     * @return null if there are no records
     */
    @Nullable
    SourceBatch poll(long timeoutMs);

    /** Returns true if the next {@link #poll} returns records that the source holds already, without asking the log. */
    default boolean hasFetched() {
        return false;
    }

    /** Returns true if the source holds further records of a partition that is not paused, and {@link #pause} holds them back at once. */
    default boolean hasUndecoded() {
        return false;
    }

    /**
     * Returns false if the log may have records of a partition that have not been returned yet. If records are ordered
     * by timestamp, other partitions wait for them (KIP-695). Records from the last stable offset on do not count.
     */
    boolean isReadToEnd(TopicPartition partition);

    /** Returns false if {@link #isReadToEnd} tells only what was true at the last fetch. */
    default boolean knowsCurrentEnds() {
        return true;
    }

    /**
     * Returns true if a partition has been read up to its current high watermark, so that it has no open transaction
     * either. This may take a while, unless the source {@link #knowsCurrentEnds}.
     */
    default boolean isAtEnd(TopicPartition partition) {
        return isReadToEnd(partition);
    }

    /** Returns true if records are known to be on their way, although the last poll has returned none. */
    default boolean hasBacklog() {
        return false;
    }

    /** Returns true while an {@link InputLimit} is set. */
    default boolean hasInputLimit() {
        return false;
    }

    /** Returns the event time that an {@link InputLimit} holds for a topic, or {@link HeldTimes#NOTHING}. */
    default long limitHeldMs(String topic) {
        return HeldTimes.NOTHING;
    }

    /** Pauses these partitions and resumes all others. Records that have already been fetched may still be returned. */
    void pause(Set<TopicPartition> partitions);

    /** Makes a waiting {@link #poll} return soon. May be called by any thread. */
    void wakeup();

    @Override
    void close();
}
