package io.splashdam.broker.ring;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.partition.Partition;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches that the append thread wrote together, with the responses that are due when they are durable. The flush
 * thread makes a group durable as a whole.
 *
 * <p>Filled by the append thread, then passed to the flush thread, which owns it from then on.
 */
final class AppendGroup {
    private final List<Partition> partitions = new ArrayList<>();
    private final List<WrittenBatches> written = new ArrayList<>();
    private final List<RingRequest> requests = new ArrayList<>();
    private boolean isSingleEntry;
    private long bytes;

    void add(Partition partition, WrittenBatches batches) {
        partitions.add(partition);
        written.add(batches);
        bytes += batches.bytes();
    }

    void addRequest(RingRequest ringRequest) {
        requests.add(ringRequest);
    }

    /** Puts all batches into one journal entry, also those of topics with {@code durability=os}. */
    void requireSingleEntry() {
        isSingleEntry = true;
    }

    /**
     * Completes all pending responses with an error. If a callback throws an {@link Error}, the others are still
     * notified before it is rethrown.
     */
    void failAll(ErrorCode error, String message) {
        Error thrown = null;
        for (int i = 0; i < requests.size(); i++) {
            try {
                requests.get(i).fail(error, message);
            } catch (Error e) {
                thrown = e;
            }
        }
        if (thrown != null) {
            throw thrown;
        }
    }

    boolean isEmpty() {
        return written.isEmpty() && requests.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    List<Partition> partitions() {
        return partitions;
    }

    List<WrittenBatches> written() {
        return written;
    }

    List<RingRequest> requests() {
        return requests;
    }

    /** Adds to {@code entry} the batches that must be in the journal before the requests are acknowledged. */
    void collectDurable(List<WrittenBatches> entry) {
        for (int i = 0; i < written.size(); i++) {
            if (isSingleEntry || partitions.get(i).isDurable()) {
                entry.add(written.get(i));
            }
        }
    }
}
