package io.splashdam.server.api.record;

import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ProgressListener;
import io.splashdam.server.wire.FetchRequest;
import io.splashdam.server.wire.FetchedPartition;
import io.splashdam.server.wire.RequestedTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * An incremental fetch session. Client and broker remember the partitions, so that the client need not list all of them
 * in each Fetch request (KIP-227).
 *
 * <pre>
 *   epoch 0: full request ─► 1 ─► 2 ─► … ─► MAX ─► 1     each request contains the next epoch; -1 ends the session
 * </pre>
 *
 * <p>A partition without news is parked: requests skip it until it reports progress or the client changes it. Once in
 * each maximum wait time a request reads all partitions, as often as if all of them were idle
 * (docs/internals/design/cluster.md).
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

    private final Map<Key, Entry> partitions = new LinkedHashMap<>();

    /**
     * The partitions that are not parked, in the order in which they are read. One that returned records moves to the
     * end, so that all get their share of the response.
     */
    private final Set<Entry> active = new LinkedHashSet<>();

    /** Parked partitions that have progressed. The flush thread adds them, and must not wait for the monitor. */
    private final Queue<Entry> woken = new ConcurrentLinkedQueue<>();

    private final Set<ProgressListener> waiting = new CopyOnWriteArraySet<>();
    private long fullReadMs;
    private long untilFullReadMs;
    private boolean isClosed;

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

    private final class Entry implements ProgressListener {
        private FetchRequest.FetchPartition wanted;
        private int changedInEpoch;
        private boolean isForgotten;
        private long sentHighWatermark = -1;
        private long sentLogStart = -1;
        private volatile @Nullable Partition watched;

        Entry(FetchRequest.FetchPartition wanted) {
            this.wanted = wanted;
        }

        boolean isIdle(Partition partition, IsolationLevel isolation) {
            return wanted.fetchOffset() >= partition.readableEnd(isolation)
                    && sentHighWatermark == partition.highWatermark()
                    && sentLogStart == partition.startOffset()
                    && !partition.isClosed();
        }

        /** Stops listening, so that an abandoned session does not slow down later appends. */
        @Override
        public void onProgress(Partition partition) {
            watched = null;
            partition.removeProgressListener(this);
            woken.add(this);
            waiting.forEach(request -> request.onProgress(partition));
        }

        void wake() {
            Partition partition = watched;
            if (partition != null) {
                onProgress(partition);
            }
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
    synchronized void update(FetchRequest request, boolean isContinued, long nowMs) {
        epoch = isContinued ? nextEpoch(epoch) : epoch;
        for (FetchRequest.FetchPartition wanted : request.partitions()) {
            Entry entry =
                    partitions.computeIfAbsent(new Key(wanted.topic(), wanted.partition()), k -> new Entry(wanted));
            entry.wanted = wanted;
            entry.changedInEpoch = epoch;
            active.add(entry);
        }
        // The first request of a session has no partitions to forget.
        if (isContinued) {
            request.forgotten().forEach(this::forget);
        }
        if (nowMs < fullReadMs || nowMs - fullReadMs >= request.maxWaitMs()) {
            fullReadMs = nowMs;
            active.addAll(partitions.values());
        }
        untilFullReadMs = fullReadMs + request.maxWaitMs() - nowMs;
    }

    private void forget(FetchRequest.ForgottenPartition forgotten) {
        Entry entry = partitions.remove(new Key(forgotten.topic(), forgotten.partition()));
        if (entry != null) {
            entry.isForgotten = true;
            entry.wake();
            active.remove(entry);
        }
    }

    /** Returns the time after the last request at which another one would read all partitions. */
    synchronized long untilFullReadMs() {
        return untilFullReadMs;
    }

    /** Returns the partitions that are not parked. */
    synchronized List<FetchRequest.FetchPartition> wanted() {
        for (Entry entry = woken.poll(); entry != null; entry = woken.poll()) {
            if (!entry.isForgotten) {
                active.add(entry);
            }
        }
        List<FetchRequest.FetchPartition> wanted = new ArrayList<>(active.size());
        for (Entry entry : active) {
            wanted.add(entry.wanted);
        }
        return wanted;
    }

    /**
     * Parks a partition that was read without an error, if the client knows all its records and offsets. One that the
     * current request has changed is probably busy, and is not parked yet.
     */
    synchronized boolean tryPark(FetchRequest.FetchPartition read, Partition partition, IsolationLevel isolation) {
        Entry entry = partitions.get(new Key(read.topic(), read.partition()));
        if (isClosed || entry == null || entry.changedInEpoch == epoch || !entry.isIdle(partition, isolation)) {
            return false;
        }
        partition.addProgressListener(entry);
        entry.watched = partition;
        // The partition may have progressed before the listener was added.
        return entry.isIdle(partition, isolation) && active.remove(entry);
    }

    synchronized boolean hasParked() {
        return active.size() < partitions.size();
    }

    /** Returns whether a parked partition has progressed since the last call of {@link #wanted}. */
    boolean hasWoken() {
        return !woken.isEmpty();
    }

    /** Adds a listener for the progress of all parked partitions. */
    void addProgressListener(ProgressListener request) {
        waiting.add(request);
    }

    void removeProgressListener(ProgressListener request) {
        waiting.remove(request);
    }

    /** Stops watching the parked partitions. A request that still waits then watches them itself. */
    synchronized void close() {
        isClosed = true;
        partitions.values().forEach(Entry::wake);
    }

    /**
     * Remembers the offsets that are sent for a partition. Returns whether the partition must be part of an incremental
     * response: if it has records, an error, or new offsets.
     */
    synchronized boolean updateSent(FetchedPartition response) {
        Entry entry = partitions.get(new Key(response.topic(), response.partition()));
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
            active.remove(entry);
            active.add(entry);
        }
        return hasNews;
    }
}
