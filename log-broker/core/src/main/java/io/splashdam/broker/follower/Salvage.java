package io.splashdam.broker.follower;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.log.segment.SoundBatches;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Takes records that the leader cannot read from the segments that this replica has set aside. Two replicas with damage
 * at different offsets thus repair each other. The next fetch lets the leader confirm their leader epoch.
 */
final class Salvage {
    private static final int MAX_BYTES = 1 << 20;

    private Salvage() {}

    /**
     * Returns batches that continue the log without a gap, or none. A compacted batch counts as a gap, because it may
     * lack the tombstone or marker for a record that was copied from the leader. Blocks on the disk.
     */
    static ByteBuffer read(Partition follower) throws IOException {
        PartitionLog log = follower.log();
        long offset = follower.flushedEnd();
        int epoch = log.epochs().latest();
        ByteArrayOutputStream found = new ByteArrayOutputStream();
        try (SoundBatches aside = new SoundBatches(log.disk(), AsideFiles.list(log.disk(), log.directory()), -1)) {
            while (found.size() < MAX_BYTES) {
                BatchView batch = aside.next(offset);
                if (batch == null
                        || batch.baseOffset() != offset
                        || batch.nextOffset() != offset + batch.count()
                        || batch.leaderEpoch() < epoch
                        || batch.leaderEpoch() > follower.leaderEpoch()) {
                    break;
                }
                found.writeBytes(batch.buffer().array());
                offset = batch.nextOffset();
                epoch = batch.leaderEpoch();
            }
        }
        return ByteBuffer.wrap(found.toByteArray());
    }
}
