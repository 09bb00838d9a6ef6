package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.Deletions;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.segment.Digests;
import io.splashdam.broker.log.segment.LogEnd;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Holds the state of one log in the checkpoint: how much of it is on the disk.
 *
 * @param sequence for this log, the segments contain the batches of all journal entries up to this one
 * @param offset the segments contain all records below this offset
 * @param startOffset the log start offset; segments below it may have been deleted
 * @param segmentBase the base offset of the segment in which the checkpoint ends
 * @param position the position in that segment at which the checkpoint ends
 * @param digest the digest of the segment at that position
 * @param isOs whether the log had {@code durability=os}, so that later batches are not in the journal
 * @param deletions what has become of its tombstones and transaction markers
 */
public record CheckpointEntry(
        UUID topicId,
        int partition,
        long sequence,
        long offset,
        long startOffset,
        long segmentBase,
        int position,
        int digest,
        boolean isOs,
        Deletions deletions) {
    static final int BYTES = 16 + 4 + 8 + 8 + 8 + 8 + 4 + 4 + 1 + 8 + 8;

    /** Identifies a log in the checkpoint by its topic id and partition. */
    public record Key(UUID topicId, int partition) {
        /** Returns the key of a partition. */
        public static Key of(TopicIdPartition id) {
            return new Key(id.topicId(), id.partition());
        }
    }

    /** Returns an entry that covers nothing of a log. */
    public static CheckpointEntry ofEmpty(TopicIdPartition id) {
        return new CheckpointEntry(id.topicId(), id.partition(), 0, 0, 0, 0, 0, Digests.NONE, false, Deletions.NONE);
    }

    /** Returns an entry that covers a log up to {@code end}. */
    public static CheckpointEntry of(PartitionLog log, long sequence, LogEnd end) {
        return of(log, sequence, log.startOffset(), end);
    }

    /** Returns the entry for a log start offset that was sampled earlier. */
    public static CheckpointEntry of(PartitionLog log, long sequence, long startOffset, LogEnd end) {
        return new CheckpointEntry(
                log.id().topicId(),
                log.id().partition(),
                sequence,
                end.offset(),
                Math.min(startOffset, end.offset()),
                end.segment().baseOffset(),
                end.position(),
                end.digest(),
                log.config().durability() == Durability.OS,
                log.deletions().current());
    }

    /** Returns the key of the log that this entry describes. */
    public Key key() {
        return new Key(topicId, partition);
    }

    void encode(ByteBuffer into) {
        into.putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits())
                .putInt(partition)
                .putLong(sequence)
                .putLong(offset)
                .putLong(startOffset)
                .putLong(segmentBase)
                .putInt(position)
                .putInt(digest)
                .put((byte) (isOs ? 1 : 0))
                .putLong(deletions.expiredTo())
                .putLong(deletions.appliedTo());
    }

    static CheckpointEntry decode(ByteBuffer from, int version) {
        return new CheckpointEntry(
                new UUID(from.getLong(), from.getLong()),
                from.getInt(),
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getInt(),
                version > 1 ? from.getInt() : Digests.NONE,
                from.get() != 0,
                version > 2 ? new Deletions(from.getLong(), from.getLong()) : Deletions.UNKNOWN);
    }
}
