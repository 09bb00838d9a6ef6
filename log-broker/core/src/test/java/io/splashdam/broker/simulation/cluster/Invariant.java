package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Defines a rule that holds for every replica after every step. */
interface Invariant {
    /**
     * Holds a replica after a step that has changed it or the history of its partition.
     *
     * @param isRegistered whether the committed metadata has the registration of this process
     * @param from the batches below this offset have been checked before
     * @param stableFrom the batches below this offset have been checked while they were below the last stable offset
     * @param batches the replica's batches from {@code from} to its high watermark
     */
    record Observation(
            int broker,
            long brokerEpoch,
            boolean isRegistered,
            Partition replica,
            PartitionHistory history,
            long from,
            long stableFrom,
            List<BatchView> batches) {
        CommittedLog committed() {
            return history.committed;
        }
    }

    /** Returns how the rule is violated, or null. */
    @Nullable
    String findViolation(Observation seen) throws IOException;

    /** Returns whether the rule also holds after an election that may lose committed records. */
    default boolean holdsAfterLoss() {
        return false;
    }
}
