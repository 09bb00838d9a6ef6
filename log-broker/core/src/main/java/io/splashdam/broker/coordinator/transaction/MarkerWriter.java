package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.TransactionWrite;
import java.util.concurrent.CompletionStage;

/** Writes transaction markers. Thread-safe. */
@FunctionalInterface
public interface MarkerWriter {
    /**
     * Writes the marker that ends a producer's transaction in one partition.
     *
     * @return completes with {@link ErrorCode#NONE} once the marker is committed, otherwise with the reason why it was
     *     not written
     */
    CompletionStage<ErrorCode> write(TopicPartition to, TransactionWrite.EndMarker marker);
}
