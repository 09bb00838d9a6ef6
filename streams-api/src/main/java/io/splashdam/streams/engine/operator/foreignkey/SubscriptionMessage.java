package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateException;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Represents a message with which a row of the left table subscribes to a row of the right table, or unsubscribes from
 * it. The key of the message is the foreign key.
 *
 * <pre>
 *   1: version 1, highest bit set if there is no hash | 1: instruction | 16: hash | left key | 4: left partition
 * </pre>
 *
 * @param hash the hash of the left value; null if the row was deleted
 * @param primaryKey the bytes of the left key
 * @param primaryPartition the partition of the left row, to which the response is sent
 */
// The arrays are never compared.
@SuppressWarnings("ArrayRecordComponent")
public record SubscriptionMessage(
        @Nullable ValueHash hash, Instruction instruction, byte[] primaryKey, int primaryPartition) {
    private static final byte VERSION = 1;

    /** Tells the right side how to handle the message. The ordinals are part of the format. */
    public enum Instruction {
        /** Removes the subscription without a response. */
        DELETE_KEY_NO_PROPAGATE,

        /** Removes the subscription and responds without a value. */
        DELETE_KEY_AND_PROPAGATE,

        /** Adds the subscription and responds, with an empty value if the right table has none. */
        PROPAGATE_NULL_IF_NO_FK_VAL_AVAILABLE,

        /** Adds the subscription and responds only if the right table has a value. */
        PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE;

        private static final Instruction[] ALL = values();

        boolean isDeletion() {
            return this == DELETE_KEY_NO_PROPAGATE || this == DELETE_KEY_AND_PROPAGATE;
        }
    }

    /** Writes and reads subscriptions in the format of Kafka Streams. */
    public enum MessageSerde implements CodecSerde<SubscriptionMessage> {
        INSTANCE;

        @Override
        public void serialize(SubscriptionMessage value, ByteSink into) {
            boolean hasHash = writeHead(VERSION, value.hash() != null, into);
            into.writeByte(value.instruction().ordinal());
            if (hasHash) {
                writeHash(value.hash(), into);
            }
            into.write(value.primaryKey(), 0, value.primaryKey().length);
            into.writeInt(value.primaryPartition());
        }

        @Override
        public SubscriptionMessage deserialize(byte[] bytes, int at, int length) {
            ByteBuffer message = ByteBuffer.wrap(bytes, at, length);
            boolean hasHash = readHead(VERSION, message);
            Instruction instruction = Instruction.ALL[message.get()];
            ValueHash hash = hasHash ? new ValueHash(message.getLong(), message.getLong()) : null;
            int keyAt = message.position();
            int keyEnd = at + length - Integer.BYTES;
            return new SubscriptionMessage(
                    hash, instruction, Arrays.copyOfRange(bytes, keyAt, keyEnd), message.getInt(keyEnd));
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

    static boolean writeHead(byte version, boolean hasHash, ByteSink into) {
        into.writeByte(hasHash ? version : version | 0x80);
        return hasHash;
    }

    static void writeHash(@Nullable ValueHash hash, ByteSink into) {
        if (hash != null) {
            into.writeLong(hash.high());
            into.writeLong(hash.low());
        }
    }

    /** Reads the version byte. Returns true if a hash follows. */
    static boolean readHead(byte version, ByteBuffer message) {
        int head = message.get();
        if ((head & 0x7f) != version) {
            throw new StateException(
                    "Expected a foreign-key message of version " + version + ", but found " + (head & 0x7f));
        }
        return (head & 0x80) == 0;
    }
}
