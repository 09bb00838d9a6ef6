package io.splashdam.broker.coordinator.share;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import io.splashdam.broker.limit.Owner;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the records of {@code __share_group_state}. Stateless.
 *
 * <pre>
 *  key       type (0 snapshot, 1 update), group id, topic id, partition
 *  snapshot  version, snapshot epoch, state epoch, leader epoch, start offset, two timestamps, batches, tags
 *  update    version, snapshot epoch, leader epoch, start offset, batches, tags
 * </pre>
 *
 * <p>The tags are the delivery complete count and {@link ShareState#EXHAUSTED_TAG}. A snapshot without a value deletes the share partition.
 */
public final class ShareRecords {
    private static final short SNAPSHOT = 0;
    private static final short UPDATE = 1;
    private static final short VERSION = 0;
    private static final int COMPLETE_COUNT_TAG = 0;

    /** Receives a decoded record. */
    public interface Visitor {
        /** Receives a snapshot, or null for a tombstone. */
        void onSnapshot(SharePartitionKey key, @Nullable ShareSnapshot snapshot);

        /** Receives an update. */
        void onUpdate(SharePartitionKey key, ShareUpdate update);
    }

    private ShareRecords() {}

    static CoordinatorRecord of(SharePartitionKey key, ShareSnapshot snapshot, Owner owner) {
        ShareState state = snapshot.state();
        SchemaWriter value = new SchemaWriter()
                .int16(VERSION)
                .int32(snapshot.snapshotEpoch())
                .int32(state.stateEpoch())
                .int32(snapshot.leaderEpoch())
                .int64(state.startOffset())
                .int64(snapshot.createWallMs())
                .int64(snapshot.writeWallMs());
        return new CoordinatorRecord(key(SNAPSHOT, key), finish(value, state), owner);
    }

    static CoordinatorRecord of(SharePartitionKey key, ShareUpdate update) {
        SchemaWriter value = new SchemaWriter()
                .int16(VERSION)
                .int32(update.snapshotEpoch())
                .int32(update.leaderEpoch())
                .int64(update.change().startOffset());
        return new CoordinatorRecord(key(UPDATE, key), finish(value, update.change()));
    }

    static CoordinatorRecord tombstone(SharePartitionKey key) {
        return CoordinatorRecord.tombstone(key(SNAPSHOT, key));
    }

    private static byte[] key(short type, SharePartitionKey key) {
        return new SchemaWriter()
                .int16(type)
                .string(key.groupId())
                .uuid(key.topicId())
                .int32(key.partition())
                .toBytes();
    }

    private static byte[] finish(SchemaWriter value, ShareState state) {
        value.compactArray(
                state.batches(),
                batch -> value.int64(batch.firstOffset())
                        .int64(batch.lastOffset())
                        .int8(batch.state().code())
                        .int16(batch.deliveryCount())
                        .noTags());
        SortedMap<Integer, SchemaWriter> tags = new TreeMap<>();
        if (state.deliveryCompleteCount() != ShareState.UNKNOWN) {
            tags.put(COMPLETE_COUNT_TAG, new SchemaWriter().int32(state.deliveryCompleteCount()));
        }
        if (state.exhaustedCount() != 0) {
            tags.put(ShareState.EXHAUSTED_TAG, new SchemaWriter().int64(state.exhaustedCount()));
        }
        return value.tags(tags).toBytes();
    }

    /**
     * Passes a record to the visitor. Returns false for a type that a later version of Kafka has added.
     *
     * @throws IllegalArgumentException if the record is malformed
     */
    public static boolean decode(CoordinatorRecord record, Visitor visitor) {
        SchemaReader key = new SchemaReader(record.key());
        short type = key.int16();
        byte[] value = record.value();
        if (type == SNAPSHOT) {
            visitor.onSnapshot(readKey(key), value == null ? null : readSnapshot(open(value)));
            return true;
        }
        if (type == UPDATE && value != null) {
            visitor.onUpdate(readKey(key), readUpdate(open(value)));
            return true;
        }
        return false;
    }

    private static SharePartitionKey readKey(SchemaReader key) {
        return new SharePartitionKey(key.string(), key.uuid(), key.int32());
    }

    private static SchemaReader open(byte[] value) {
        SchemaReader reader = new SchemaReader(value);
        short version = reader.int16();
        if (version != VERSION) {
            throw new IllegalArgumentException("Expected version 0 of a share state record, but found " + version);
        }
        reader.useFlexibleFormat();
        return reader;
    }

    private static ShareSnapshot readSnapshot(SchemaReader value) {
        int snapshotEpoch = value.int32();
        int stateEpoch = value.int32();
        int leaderEpoch = value.int32();
        long startOffset = value.int64();
        long createWallMs = value.int64();
        long writeWallMs = value.int64();
        ShareState state = readState(value, stateEpoch, startOffset);
        return new ShareSnapshot(snapshotEpoch, leaderEpoch, state, createWallMs, writeWallMs);
    }

    private static ShareUpdate readUpdate(SchemaReader value) {
        int snapshotEpoch = value.int32();
        int leaderEpoch = value.int32();
        long startOffset = value.int64();
        return new ShareUpdate(snapshotEpoch, leaderEpoch, readState(value, 0, startOffset));
    }

    private static ShareState readState(SchemaReader value, int stateEpoch, long startOffset) {
        List<StateBatch> batches = value.structures(
                () -> new StateBatch(value.int64(), value.int64(), DeliveryState.of(value.int8()), value.int16()));
        Map<Integer, SchemaReader> tags = value.tags();
        SchemaReader complete = tags.get(COMPLETE_COUNT_TAG);
        SchemaReader exhausted = tags.get(ShareState.EXHAUSTED_TAG);
        return new ShareState(
                stateEpoch,
                startOffset,
                complete == null ? ShareState.UNKNOWN : complete.int32(),
                exhausted == null ? 0 : exhausted.int64(),
                List.copyOf(batches));
    }
}
