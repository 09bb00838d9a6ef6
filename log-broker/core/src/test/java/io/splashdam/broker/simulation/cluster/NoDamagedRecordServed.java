package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Fetches from a replica whose disk is damaged. Checks that it gets the committed batches, or an error that is noticed.
 */
final class NoDamagedRecordServed {
    private NoDamagedRecordServed() {}

    static void check(Cluster cluster, Partition replica) throws IOException {
        PartitionHistory partition = cluster.history.of(replica.log().id());
        long end = Math.min(replica.highWatermark(), partition.committed.end());
        if (replica.startOffset() >= end || !partition.isProtected()) {
            return;
        }
        long offset = cluster.time.random().nextLong(replica.startOffset(), end);
        try {
            int maxBytes = cluster.time.between(1, 2_000);
            ByteBuffer bytes = Batches.take(replica.log().read(offset, maxBytes, end, true));
            boolean isCompacted = replica.log().config().compact();
            for (BatchView batch : Batches.split(bytes)) {
                Map.Entry<Long, BatchView> original =
                        partition.committed.batches().floorEntry(isCompacted ? batch.baseOffset() : offset);
                if (original == null
                        || !batch.isValid()
                        || !EqualPrefixes.isCopy(batch, original.getValue(), isCompacted)) {
                    throw new AssertionError("NoDamagedRecordServed: " + replica + " returns " + batch
                            + " of leader epoch " + batch.leaderEpoch() + " for offset " + offset
                            + ", but committed was " + original);
                }
                offset = batch.nextOffset();
            }
        } catch (CorruptLogException e) {
            cluster.time.count("damage read", e.getMessage());
            if (!replica.log().damage().isDamaged()) {
                throw new AssertionError("Expected " + replica + " to know of its damage", e);
            }
        }
    }
}
