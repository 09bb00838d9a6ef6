package io.splashdam.broker.maintenance;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.peer.Peers;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Asks other brokers for their time, and passes it to the {@link ExpiryClock}. Thread-safe. */
public final class PeerClocks {
    /** The time between calls of {@link #tick}. */
    public static final long TICK_MS = 1_000;

    private static final int TICKS_PER_ROUND = 10;
    private static final int MAX_PEERS = 4;

    private final ExpiryClock clock;
    private final Peers peers;
    private final Supplier<ClusterImage> images;
    private final Map<Integer, Long> originsMs = new HashMap<>();
    private long ticks;

    public PeerClocks(ExpiryClock clock, Peers peers, Supplier<ClusterImage> images) {
        this.clock = clock;
        this.peers = peers;
        this.images = images;
    }

    public synchronized void tick() {
        if (ticks++ % TICKS_PER_ROUND != 0 && clock.isConfirmed()) {
            return;
        }
        ClusterImage image = images.get();
        Collection<BrokerImage> brokers =
                Objects.requireNonNull(image.membership()).brokers().values();
        if (brokers.size() == 1) {
            clock.confirm(List.of());
        }
        List<Integer> asked = brokers.stream()
                .filter(broker -> broker.id() != image.nodeId() && !broker.isFenced())
                .map(BrokerImage::id)
                .limit(MAX_PEERS)
                .toList();
        originsMs.keySet().retainAll(asked);
        for (int id : asked) {
            var _ = peers.wallClockOf(id).thenAccept(timeMs -> onAnswer(id, timeMs));
        }
    }

    private synchronized void onAnswer(int id, OptionalLong timeMs) {
        timeMs.ifPresent(readingMs -> originsMs.put(id, clock.originOf(readingMs)));
        clock.confirm(originsMs.values());
    }
}
