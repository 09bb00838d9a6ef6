package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.task.Outputs;
import java.util.Map;

/**
 * Collects the records and offsets of a commit and writes them atomically to the log. Used by one thread.
 *
 * <p>After {@link #commit} or {@link #abort} it is empty and can be used for the next commit.
 */
public interface OutputTransaction extends Outputs, AutoCloseable {
    /** Returns a new writer whose commits are not atomic. It fences no other writer, and its offsets have no gaps. */
    static OutputTransaction atLeastOnce(LogClient logClient, String applicationId, String taskGroup) {
        return logClient.transaction(applicationId, taskGroup, ProcessingGuarantee.AT_LEAST_ONCE);
    }

    /**
     * Fences an earlier run with the same name and waits until its open transaction has ended. Must be called once,
     * before the first use and before offsets and changelog ends are read, because they can still change until then.
     */
    default void open() {}

    /** Announces, before {@link #open}, that nearly all records go to one topic, and may be compressed in a form that every client reads. */
    default void preferCompression(String topic) {}

    /** Sets the offsets from which the application's group continues after this commit. */
    void offsets(Map<TopicPartition, Long> nextOffsets);

    /**
     * Sets offsets that have not changed, because nothing has been read since the last commit. They identify the group
     * member that commits. They cannot be used to find out whether the commit succeeded.
     */
    default void unchangedOffsets(Map<TopicPartition, Long> offsets) {
        offsets(offsets);
    }

    /**
     * Sets the metadata of offsets in this commit. Only logs that {@linkplain LogClient#committedMetadata keep metadata}
     * get this call.
     */
    default void offsetMetadata(Map<TopicPartition, String> metadata) {
        throw new IllegalStateException("Expected a log that keeps the metadata of offsets");
    }

    /** Returns how often unchanged offsets must be committed again, so that they do not expire. */
    default long offsetRenewalMs() {
        return Long.MAX_VALUE;
    }

    /**
     * Sends the collected records without committing them. Returns the offset after the last record of each partition, or nothing if
     * records get their offsets only with the commit. No commit may be pending.
     */
    default Map<TopicPartition, Long> sendUncommitted() {
        return Map.of();
    }

    /** Returns the size of the collected records in bytes. */
    long bufferedBytes();

    /**
     * Commits, and waits until all records are as durable as their topics require.
     *
     * @return the offset after the last record of each partition that was written
     * @throws CommitFailure if nothing was written; a new engine can process the records again
     * @throws RuntimeException if processing cannot continue, for example because another instance has taken over
     */
    Map<TopicPartition, Long> commit();

    /** Represents a commit that has begun. Owned by the thread of the transaction. */
    interface PendingCommit {
        /** Returns true if {@link #await} does not have to wait. */
        boolean isComplete();

        /**
         * Waits for the commit and returns its result, or throws the exceptions of {@link OutputTransaction#commit}.
         * Must be called once.
         */
        Map<TopicPartition, Long> await();
    }

    /**
     * Begins a commit like {@link #commit}, but may return before it is durable. Records that are added from now on
     * belong to the next commit, which may begin after this one has been awaited.
     *
     * @param onCompletion called by any thread when {@link PendingCommit#await} no longer has to wait; not called if it never
     *     had to
     */
    default PendingCommit beginCommit(Runnable onCompletion) {
        Map<TopicPartition, Long> written = commit();
        return new PendingCommit() {
            @Override
            public boolean isComplete() {
                return true;
            }

            @Override
            public Map<TopicPartition, Long> await() {
                return written;
            }
        };
    }

    /** Discards the collected records and offsets. No commit may be pending. */
    void abort();

    @Override
    void close();
}
