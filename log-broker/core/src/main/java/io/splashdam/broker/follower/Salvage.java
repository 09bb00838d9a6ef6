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
     * Returns batches that continue the log, or none. Blocks on the disk. No checksum covers a gap or a new leader
     * epoch, so only the first batch may have them, and the leader is asked for any later one.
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
                        || !(continues(batch, offset, epoch)
                                || (found.size() == 0 && mayBegin(follower, batch, aside.gapStart())))) {
                    break;
                }
                found.writeBytes(batch.buffer().array());
                offset = batch.nextOffset();
                epoch = batch.leaderEpoch();
            }
        }
        return ByteBuffer.wrap(found.toByteArray());
    }

    private static boolean continues(BatchView batch, long offset, int epoch) {
        return isWhole(batch, offset) && batch.leaderEpoch() == epoch;
    }

    private static boolean isWhole(BatchView batch, long offset) {
        return batch.baseOffset() == offset && batch.nextOffset() == offset + batch.count();
    }

    /** Compaction must not have removed the tombstone or marker for a record that was copied from the leader. */
    private static boolean mayBegin(Partition follower, BatchView batch, long gapStart) {
        PartitionLog log = follower.log();
        long offset = follower.flushedEnd();
        boolean isCompacted = log.config().compact()
                && gapStart <= offset
                && offset <= batch.baseOffset()
                && batch.lastOffset() - offset <= Integer.MAX_VALUE
                && log.deletions().current().expiredTo() <= offset;
        return (isWhole(batch, offset) || isCompacted)
                && batch.leaderEpoch() >= log.epochs().latest()
                && batch.leaderEpoch() <= follower.leaderEpoch();
    }
}
