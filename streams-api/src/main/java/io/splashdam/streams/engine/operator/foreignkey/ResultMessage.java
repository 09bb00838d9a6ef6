package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Represents a message to the task that computes the result for a left row (docs/internals/order.md#the-planner). Its key is the left key.
 *
 * <pre>
 *   1: format 2 | 1: kind | 16: version | 4: length, or -1 | foreign key | 4: length, or -1 | value
 * </pre>
 *
 * @param version identifies one change of the left row
 * @param foreignKey that of the subscription, or null if there is none
 * @param value the left or the right value, or null if there is none
 * @param partition the partition of the left row, to which the message is sent; it is not part of the bytes
 */
// The array is compared only by its content.
@SuppressWarnings("ArrayRecordComponent")
public record ResultMessage(
        Kind kind,
        ValueHash version,
        byte @Nullable [] foreignKey,
        @Nullable CarriedValue value,
        int partition) {
    private static final byte FORMAT = 2;

    /** The ordinals are part of the format. */
    public enum Kind {
        /** A change of the left row. */
        ROW,
        /** The right value for a version of the left row. */
        PARTNER,
        /** Says that the partner is missing. Unlike {@link #PARTNER}, it deletes only a result that exists. */
        NO_PARTNER,
        /** The last response to a subscription. */
        UNSUBSCRIBED;

        private static final Kind[] ALL = values();
    }

    static ResultMessage response(
            Kind kind, SubscriptionMessage to, byte @Nullable [] foreignKey, @Nullable CarriedValue value) {
        return new ResultMessage(kind, Objects.requireNonNull(to.hash()), foreignKey, value, to.primaryPartition());
    }

    void write(ByteSink into) {
        into.writeByte(FORMAT);
        into.writeByte(kind.ordinal());
        SubscriptionMessage.writeHash(version, into);
        writeArray(foreignKey, into);
        writeArray(value == null ? null : value.bytes(), into);
    }

    private static void writeArray(byte @Nullable [] array, ByteSink into) {
        into.writeInt(array == null ? -1 : array.length);
        if (array != null) {
            into.write(array, 0, array.length);
        }
    }

    static ResultMessage read(ByteBuffer bytes) {
        SubscriptionMessage.readHead(FORMAT, bytes);
        Kind kind = Kind.ALL[bytes.get()];
        ValueHash version = new ValueHash(bytes.getLong(), bytes.getLong());
        byte[] foreignKey = readArray(bytes);
        byte[] value = readArray(bytes);
        return new ResultMessage(kind, version, foreignKey, value == null ? null : CarriedValue.of(value), -1);
    }

    private static byte @Nullable [] readArray(ByteBuffer bytes) {
        int length = bytes.getInt();
        if (length < 0) {
            return null;
        }
        byte[] array = new byte[length];
        bytes.get(array);
        return array;
    }

    /** Writes and reads the messages. An exchange in memory passes them as they are. */
    public enum MessageSerde implements CodecSerde<ResultMessage> {
        INSTANCE;

        @Override
        public void serialize(ResultMessage value, ByteSink into) {
            value.write(into);
        }

        @Override
        public ResultMessage deserialize(byte[] bytes, int at, int length) {
            return read(ByteBuffer.wrap(bytes, at, length));
        }

        @Override
        public @Nullable String whyConverted() {
            return null;
        }

        @Override
        public boolean canKeep(Object value) {
            return true;
        }
    }
}
