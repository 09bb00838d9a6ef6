package io.splashdam.streams.engine.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.source.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Follows the snapshots that the sources of one pipeline record in {@code ID-splashdam-records}. Used by one thread at a time. */
public final class SnapshotLog {
    private final LogClient logClient;

    private final TopicPartition partition;
    private final Map<String, SnapshotState> bySource = new HashMap<>();
    private long nextOffset;

    /** False if an open transaction has hidden entries from the last {@link #refresh}. */
    private boolean isComplete;

    public SnapshotLog(LogClient logClient, String pipeline) {
        this.logClient = logClient;

        this.partition = new TopicPartition(pipeline + CompactedTopic.PIPELINE_SUFFIX, 0);
    }

    /** Reads the entries that have been committed since the last call. The topic need not exist. */
    public void refresh() {
        if (logClient.partitionCount(partition.topic()) < 0) {
            bySource.clear();
            nextOffset = 0;
            isComplete = true;
            return;
        }
        long logEndOffset = logClient.logEndOffsets(Set.of(partition)).getOrDefault(partition, 0L);
        if (nextOffset < logEndOffset) {
            read();
        }
        isComplete = nextOffset >= logEndOffset;
    }

    private void read() {
        try (ChangelogReader reader = logClient.sample(partition.topic(), 0)) {
            nextOffset = Math.max(nextOffset, reader.beginningOffset());
            while (nextOffset < reader.endOffset()) {
                long next = reader.read(nextOffset, (timestampMs, key, keyAt, keyLength, value, valueAt, length) -> {
                    String name = new String(key, keyAt, keyLength, UTF_8);
                    if (name.startsWith(SnapshotState.KEY_PREFIX)) {
                        bySource.put(
                                name.substring(SnapshotState.KEY_PREFIX.length()),
                                SnapshotState.parse(length < 0 ? null : new String(value, valueAt, length, UTF_8)));
                    }
                });
                nextOffset = next == ChangelogReader.DELETED ? reader.beginningOffset() : next;
            }
        }
    }

    /** Returns true if the latest snapshot of a source has records, but no end. */
    public boolean isOpen(String source) {
        return bySource.getOrDefault(source, SnapshotState.NONE).isOpen();
    }

    /**
     * Returns the state of a snapshot, or of a later snapshot of its source. A snapshot that this log does not know has ended, as
     * when its records have been copied from another cluster.
     *
     * @param snapshot has a committed record that was read before the last {@link #refresh}
     */
    public SnapshotState state(Snapshot snapshot) {
        SnapshotState latest = bySource.getOrDefault(snapshot.origin().source(), SnapshotState.NONE);
        return latest.number() >= snapshot.number() ? latest : new SnapshotState(snapshot.number(), 0, !isComplete);
    }
}
