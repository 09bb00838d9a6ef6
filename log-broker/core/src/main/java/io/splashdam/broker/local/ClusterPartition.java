package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.IsolationLevel;
import java.util.UUID;
import java.util.function.Supplier;

/** Reads the committed records of a partition from its current leader. Owned by the reader's thread. */
final class ClusterPartition implements ReadablePartition {
    /** A fetch that waits at the leader would delay the other readers, which share its connection. */
    private static final long CHECK_INTERVAL_NS = 20_000_000;

    private final ClusterClient client;
    private final Supplier<ClusterImage> image;
    private final TopicPartition name;
    private final UUID topicId;
    private long knownEnd;

    ClusterPartition(ClusterClient client, Supplier<ClusterImage> image, TopicPartition name) {
        this.client = client;
        this.image = image;
        this.name = name;
        this.topicId = client.topicOf(name).id();
    }

    @Override
    public TopicPartition name() {
        return name;
    }

    @Override
    public boolean hasRecordsFrom(long offset) {
        if (offset >= knownEnd && !isClosed()) {
            knownEnd = client.offset(name, BrokerRequests.LATEST, IsolationLevel.READ_COMMITTED);
        }
        return offset < knownEnd;
    }

    @Override
    public FetchedBatches read(long offset, int maxBytes) {
        return client.fetch(name, offset, maxBytes);
    }

    @Override
    public boolean isClosed() {
        return image.get().topic(topicId) == null;
    }

    @Override
    public long checkIntervalNs() {
        return CHECK_INTERVAL_NS;
    }
}
