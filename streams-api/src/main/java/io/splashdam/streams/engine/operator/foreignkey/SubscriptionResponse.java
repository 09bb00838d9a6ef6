package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.CodecSerde;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Represents the value that the right table has for a row of the left table. The key of the message is the left key.
 *
 * <pre>
 *   1: version 0, highest bit set if there is no hash | 16: hash | the right value; empty if there is none
 * </pre>
 *
 * @param hash the hash of the left value from the subscription
 * @param foreignValue the bytes of the right value, or null if there is none
 * @param primaryPartition the partition of the left row, to which the message is sent; it is not part of the bytes
 */
// The arrays are never compared.
@SuppressWarnings("ArrayRecordComponent")
public record SubscriptionResponse(@Nullable ValueHash hash, byte @Nullable [] foreignValue, int primaryPartition) {
    private static final byte VERSION = 0;

    static SubscriptionResponse to(SubscriptionMessage subscription, @Nullable CarriedValue value) {
        return new SubscriptionResponse(
                subscription.hash(), value == null ? null : value.bytes(), subscription.primaryPartition());
    }

    /** Writes and reads responses in the format of Kafka Streams. */
    public enum MessageSerde implements CodecSerde<SubscriptionResponse> {
        INSTANCE;

        @Override
        public void serialize(SubscriptionResponse value, ByteSink into) {
            SubscriptionMessage.writeHead(VERSION, value.hash() != null, into);
            SubscriptionMessage.writeHash(value.hash(), into);
            byte[] foreignValue = value.foreignValue();
            if (foreignValue != null) {
                into.write(foreignValue, 0, foreignValue.length);
            }
        }

        @Override
        public SubscriptionResponse deserialize(byte[] bytes, int at, int length) {
            ByteBuffer message = ByteBuffer.wrap(bytes, at, length);
            boolean hasHash = SubscriptionMessage.readHead(VERSION, message);
            ValueHash hash = hasHash ? new ValueHash(message.getLong(), message.getLong()) : null;
            byte[] foreignValue =
                    message.hasRemaining() ? Arrays.copyOfRange(bytes, message.position(), at + length) : null;
            return new SubscriptionResponse(hash, foreignValue, -1);
        }
    }
}
