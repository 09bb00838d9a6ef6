package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.source.Snapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Names the snapshot that a thread reads once in each partition of an output. A later application that extracts event times
 * can then wait for that snapshot (docs/internals/design/time.md). Owned by the task's thread.
 */
final class PassedSnapshot {
    private final Supplier<@Nullable Snapshot> latestSnapshot;
    private final BitSet namedPartitions = new BitSet();
    private @Nullable Snapshot named;

    PassedSnapshot(Supplier<@Nullable Snapshot> latestSnapshot) {
        this.latestSnapshot = latestSnapshot;
    }

    /** Returns the headers for the next record of a partition, which is negative if it is unknown. */
    List<Header> addTo(List<Header> headers, int partition) {
        Snapshot snapshot = latestSnapshot.get();
        if (snapshot == null) {
            return headers;
        }
        if (!snapshot.equals(named)) {
            named = snapshot;
            namedPartitions.clear();
        }
        int index = Math.max(0, partition + 1);
        if (namedPartitions.get(index)) {
            return headers;
        }
        namedPartitions.set(index);
        List<Header> all = new ArrayList<>(headers);
        all.add(0, SnapshotHeader.naming(snapshot));
        return all;
    }
}
