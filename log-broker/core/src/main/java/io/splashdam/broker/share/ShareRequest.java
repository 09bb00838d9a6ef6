package io.splashdam.broker.share;

import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.share.delivery.Acknowledgement;
import io.splashdam.broker.share.delivery.Demand;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds a ShareFetch or ShareAcknowledge request whose format is valid.
 *
 * @param sessionEpoch {@link #OPEN}, {@link #CLOSE}, or one more than in the previous request
 * @param acknowledgements those that the client may make, for each partition sorted by offset and without overlaps
 * @param fetch null for ShareAcknowledge
 */
public record ShareRequest(
        Client client,
        String groupId,
        String memberId,
        int sessionEpoch,
        Map<SharePartitionKey, List<Acknowledgement>> acknowledgements,
        @Nullable Fetch fetch) {

    /** The epoch that opens a session, or replaces the member's previous one. */
    public static final int OPEN = 0;

    /** The epoch that closes a session, and releases the member's records. */
    public static final int CLOSE = -1;

    /**
     * Describes the sender.
     *
     * @param connection identifies the connection. The session ends when it closes
     * @param mayRead returns whether the client may read the topic with this name; must be thread-safe
     */
    public record Client(Object connection, Owner owner, Predicate<String> mayRead) {}

    /**
     * Says which records the member wants.
     *
     * @param added the partitions that the session includes from now on
     * @param forgotten the partitions that it no longer includes
     * @param maxBytes may be exceeded by the first batch
     * @param isListenerClosing returns whether the fetch must end at once, without records; must be thread-safe
     */
    public record Fetch(
            List<SharePartitionKey> added,
            List<SharePartitionKey> forgotten,
            Demand demand,
            int maxWaitMs,
            int minBytes,
            int maxBytes,
            BooleanSupplier isListenerClosing) {
        /** Returns whether the fetch should wait for records and acquire them. */
        boolean mayAcquire() {
            return demand.maxRecords() > 0 && maxBytes > 0 && !isListenerClosing.getAsBoolean();
        }
    }
}
