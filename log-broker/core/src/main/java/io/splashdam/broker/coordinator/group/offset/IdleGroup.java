package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import io.splashdam.broker.limit.Owner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Holds all that is known about a group without members, in the form in which it leaves the heap.
 *
 * @param type the type in a listing
 * @param protocolType the protocol type in a listing
 * @param records restore the group if they are replayed
 */
public record IdleGroup(
        String groupId,
        String type,
        String protocolType,
        Owner membersOwner,
        Owner offsetsOwner,
        List<TimedRecord> records) {
    /**
     * Holds a record of the group.
     *
     * @param sinceMs the monotonic time at which its retention began
     */
    public record TimedRecord(CoordinatorRecord record, long sinceMs) {}

    /** Returns the user for whom the group is counted. */
    public Owner owner() {
        return offsetsOwner.isNone() ? membersOwner : offsetsOwner;
    }

    /** Returns the size of the keys and values in the log. */
    int logBytes() {
        return records.stream()
                .map(TimedRecord::record)
                .mapToInt(record -> record.key().length + Objects.requireNonNull(record.value()).length)
                .sum();
    }

    /** Each key begins with its type and the group id. The id is stored only once. */
    byte[] encode() {
        SchemaWriter out = new SchemaWriter().string(groupId);
        int prefixBytes = Short.BYTES + out.toBytes().length;
        out.string(type).string(protocolType);
        out.int64(membersOwner.id()).int64(membersOwner.sinceMs());
        out.int64(offsetsOwner.id()).int64(offsetsOwner.sinceMs());
        out.compactArray(records, each -> {
            byte[] key = each.record().key();
            out.int16(ByteBuffer.wrap(key).getShort())
                    .compactBytes(Arrays.copyOfRange(key, prefixBytes, key.length))
                    .compactBytes(Objects.requireNonNull(each.record().value()))
                    .int64(each.sinceMs());
        });
        return out.toBytes();
    }

    static IdleGroup decode(byte[] bytes) {
        SchemaReader in = new SchemaReader(bytes);
        String groupId = in.string();
        String type = in.string();
        String protocolType = in.string();
        Owner membersOwner = Owner.stored(in.int64(), in.int64());
        Owner offsetsOwner = Owner.stored(in.int64(), in.int64());
        int idBytes = Short.BYTES + ByteBuffer.wrap(bytes).getShort();
        in.useFlexibleFormat();
        List<TimedRecord> records = in.array(() -> {
            short keyType = in.int16();
            byte[] rest = in.bytes();
            ByteBuffer key = ByteBuffer.allocate(Short.BYTES + idBytes + rest.length);
            key.putShort(keyType).put(bytes, 0, idBytes).put(rest);
            return new TimedRecord(new CoordinatorRecord(key.array(), in.bytes()), in.int64());
        });
        return new IdleGroup(groupId, type, protocolType, membersOwner, offsetsOwner, records);
    }
}
