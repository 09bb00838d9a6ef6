package io.splashdam.broker.share;

import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.share.ShareResponse.Delivery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds the partitions from which one member fetches on this broker. Owned by the share thread. */
final class ShareSession {
    private final Key key;
    private final ShareRequest.Client client;
    private final Map<SharePartitionKey, PartitionQueue> partitions = new LinkedHashMap<>();

    /** The partitions that the next response lists even without records: new ones, and those whose last result was an error. */
    private final Set<SharePartitionKey> unreported = new LinkedHashSet<>();

    private int nextEpoch = 1;
    private @Nullable WaitingFetch fetch;
    private boolean isClosed;

    /** Identifies the session of a member. */
    record Key(String groupId, String memberId) {
        static Key of(ShareRequest request) {
            return new Key(request.groupId(), request.memberId());
        }
    }

    ShareSession(Key key, ShareRequest.Client client) {
        this.key = key;
        this.client = client;
    }

    Key key() {
        return key;
    }

    /** Returns the client that has opened the session. */
    ShareRequest.Client client() {
        return client;
    }

    /** Returns whether a request has the expected epoch. If so, the next request must have the following one. */
    boolean advance(int epoch) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return true;
    }

    boolean includes(SharePartitionKey partition) {
        return partitions.containsKey(partition);
    }

    List<SharePartitionKey> partitions() {
        return List.copyOf(partitions.keySet());
    }

    void add(PartitionQueue partition) {
        partitions.put(partition.key(), partition);
        unreported.add(partition.key());
    }

    /** Returns the queue of the partition, or null if the session does not include it. */
    @Nullable
    PartitionQueue remove(SharePartitionKey partition) {
        unreported.remove(partition);
        return partitions.remove(partition);
    }

    /** Returns the deliveries of a fetch, and an empty one for each other partition that the response must list. */
    List<Delivery> report(List<Delivery> deliveries) {
        List<Delivery> all = new ArrayList<>(deliveries);
        deliveries.forEach(delivery -> unreported.remove(delivery.key()));
        unreported.forEach(partition -> all.add(Delivery.empty(partition)));
        unreported.clear();
        for (Delivery delivery : deliveries) {
            if (!delivery.error().isNone()) {
                unreported.add(delivery.key());
            }
        }
        return all;
    }

    /** Returns the partitions, and moves the first one to the end. Each of them is therefore read first in turn. */
    List<PartitionQueue> partitionsInTurn() {
        List<PartitionQueue> inOrder = List.copyOf(partitions.values());
        if (!inOrder.isEmpty()) {
            PartitionQueue first = inOrder.get(0);
            partitions.remove(first.key());
            partitions.put(first.key(), first);
        }
        return inOrder;
    }

    /** Answers the waiting fetch without records, if there is one. A session has at most one. */
    void replaceFetch(@Nullable WaitingFetch next) {
        WaitingFetch previous = fetch;
        fetch = next;
        if (previous != null) {
            previous.cancel();
        }
    }

    void close() {
        isClosed = true;
        replaceFetch(null);
    }

    boolean isClosed() {
        return isClosed;
    }
}
