package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Represents a message to the task that computes the result for a left row (ADR 140). Its key is the left key.
 *
 * <pre>
 *   1: format 2 | 1: kind | 16: version | 4: length | foreign key | 4: length, or -1 | value
 * </pre>
 *
 * @param version identifies one change of the left row
 * @param foreignKey empty in the messages of the left table
 * @param value the left or the right value, or null if there is none
 * @param partition the partition of the left row, to which the message is sent; it is not part of the bytes
 */
// The arrays are compared only by their content.
@SuppressWarnings("ArrayRecordComponent")
public record ResultMessage(Kind kind, ValueHash version, byte[] foreignKey, byte @Nullable [] value, int partition) {
    private static final byte FORMAT = 2;

    /** The ordinals are part of the format. */
    public enum Kind {
        /** A change of the left row, to which the right table responds. */
        ROW,
        /** A change of the left row that needs no response, because it has no foreign key. */
        ROW_WITHOUT_PARTNER,
        /** The right value for a version of the left row. */
        PARTNER,
        /** Says that the partner is missing. Unlike {@link #PARTNER}, it deletes only a result that exists. */
        NO_PARTNER,
        /** The last response to a subscription. */
        UNSUBSCRIBED;

        private static final Kind[] ALL = values();
    }

    static ResultMessage response(Kind kind, SubscriptionMessage to, byte[] foreignKey, byte @Nullable [] value) {
        return new ResultMessage(kind, Objects.requireNonNull(to.hash()), foreignKey, value, to.primaryPartition());
    }

    void write(ByteSink into) {
        into.writeByte(FORMAT);
        into.writeByte(kind.ordinal());
        SubscriptionMessage.writeHash(version, into);
        into.writeInt(foreignKey.length);
        into.write(foreignKey, 0, foreignKey.length);
        into.writeInt(value == null ? -1 : value.length);
        if (value != null) {
            into.write(value, 0, value.length);
        }
    }

    static ResultMessage read(ByteBuffer bytes) {
        SubscriptionMessage.readHead(FORMAT, bytes);
        Kind kind = Kind.ALL[bytes.get()];
        ValueHash version = new ValueHash(bytes.getLong(), bytes.getLong());
        byte[] foreignKey = read(bytes, bytes.getInt());
        int length = bytes.getInt();
        return new ResultMessage(kind, version, foreignKey, length < 0 ? null : read(bytes, length), -1);
    }

    private static byte[] read(ByteBuffer bytes, int length) {
        byte[] array = new byte[length];
        bytes.get(array);
        return array;
    }

    /** Writes and reads the messages. */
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
    }
}
