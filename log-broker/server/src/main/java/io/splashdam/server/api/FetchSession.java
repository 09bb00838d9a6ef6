package io.splashdam.server.api;

import io.splashdam.server.wire.FetchRequest;
import io.splashdam.server.wire.FetchedPartition;
import io.splashdam.server.wire.RequestedTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An incremental fetch session. Client and broker remember the partitions, so that the client need not list all of them
 * in each Fetch request (KIP-227).
 *
 * <pre>
 *   epoch 0: full request ─► 1 ─► 2 ─► … ─► MAX ─► 1     each request contains the next epoch; -1 ends the session
 * </pre>
 *
 * <p>Guarded by its own monitor. A client that reconnects may use another event loop while its last request still waits
 * on the first one.
 */
final class FetchSession {
    static final int NO_SESSION = 0;
    static final int FIRST_EPOCH = 0;
    static final int FINAL_EPOCH = -1;

    private final int id;
    private final boolean usesIds;

    /**
     * In the order in which they are read. A partition that returned records moves to the end, so that all partitions
     * get their share of the response.
     */
    private final Map<Key, Entry> partitions = new LinkedHashMap<>();

    private int epoch = nextEpoch(FIRST_EPOCH);

    /** Comparable, so that the map stays fast if a client chooses keys with equal hash codes. */
    private record Key(RequestedTopic topic, int partition) implements Comparable<Key> {
        private static final Comparator<Key> ORDER = Comparator.comparingInt(Key::partition)
                .thenComparing(key -> key.topic.id())
                .thenComparing(key -> String.valueOf(key.topic.name()));

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    private static final class Entry {
        private FetchRequest.FetchPartition wanted;
        private long sentHighWatermark = -1;
        private long sentLogStart = -1;

        Entry(FetchRequest.FetchPartition wanted) {
            this.wanted = wanted;
        }
    }

    FetchSession(int id, boolean usesIds) {
        this.id = id;
        this.usesIds = usesIds;
    }

    int id() {
        return id;
    }

    boolean usesIds() {
        return usesIds;
    }

    static int nextEpoch(int epoch) {
        return epoch < 0 ? FINAL_EPOCH : epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    /** Returns the epoch that the next request must contain. */
    synchronized int epoch() {
        return epoch;
    }

    synchronized int size() {
        return partitions.size();
    }

    /**
     * Applies the changes of a request to the session.
     *
     * @param isContinued false for the request that creates the session
     */
    synchronized void update(FetchRequest request, boolean isContinued) {
        for (FetchRequest.FetchPartition wanted : request.partitions()) {
            Entry entry =
                    partitions.computeIfAbsent(new Key(wanted.topic(), wanted.partition()), k -> new Entry(wanted));
            entry.wanted = wanted;
        }
        // The first request of a session has no partitions to forget.
        if (isContinued) {
            for (FetchRequest.ForgottenPartition forgotten : request.forgotten()) {
                partitions.remove(new Key(forgotten.topic(), forgotten.partition()));
            }
            epoch = nextEpoch(epoch);
        }
    }

    /** Returns all partitions of the session. */
    synchronized List<FetchRequest.FetchPartition> wanted() {
        List<FetchRequest.FetchPartition> wanted = new ArrayList<>(partitions.size());
        for (Entry entry : partitions.values()) {
            wanted.add(entry.wanted);
        }
        return wanted;
    }

    /**
     * Remembers the offsets that are sent for a partition. Returns whether the partition must be part of an incremental
     * response: if it has records, an error, or new offsets.
     */
    synchronized boolean updateSent(FetchedPartition response) {
        Key key = new Key(response.topic(), response.partition());
        Entry entry = partitions.get(key);
        if (entry == null) {
            return true;
        }
        boolean hasNews = response.recordsBytes() > 0
                || response.hasDiverged()
                || response.isRedirected()
                || response.highWatermark() != entry.sentHighWatermark
                || response.logStartOffset() != entry.sentLogStart;
        entry.sentHighWatermark = response.highWatermark();
        entry.sentLogStart = response.logStartOffset();
        if (!response.error().isNone()) {
            // The response after an error always contains the partition.
            entry.sentHighWatermark = -1;
            return true;
        }
        if (response.recordsBytes() > 0) {
            partitions.remove(key);
            partitions.put(key, entry);
        }
        return hasNews;
    }
}
