package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyRange;
import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.serde.Codec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The subscriptions of a foreign-key join: for each row of the right table, the rows of the left table that refer to
 * it.
 *
 * <pre>
 *   key  4: length of the foreign key | foreign key | left key    value   8: time | {@link SubscriptionMessage}
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class SubscriptionStore {
    private final RawStore store;
    private final Codec<?> foreignKeySerde;
    private final ByteSink bytes = new ByteSink(256);

    SubscriptionStore(OperatorContext context, ForeignKeyJoin join) {
        this.store = context.store(join.store());
        this.foreignKeySerde = join.foreignKeyCodec(context);
    }

    private byte[] key(Field foreignKey, byte[] primaryKey) {
        bytes.clear();
        foreignKey.serialize(foreignKeySerde, bytes);
        return ByteBuffer.allocate(Integer.BYTES + bytes.size() + primaryKey.length)
                .putInt(bytes.size())
                .put(bytes.array(), 0, bytes.size())
                .put(primaryKey)
                .array();
    }

    void put(Field foreignKey, SubscriptionMessage subscription, long timestampMs) {
        byte[] key = key(foreignKey, subscription.primaryKey());
        bytes.clear();
        bytes.writeLong(timestampMs);
        SubscriptionMessage.MessageSerde.INSTANCE.serialize(subscription, bytes);
        store.put(store.slot(key, 0, key.length), bytes.array(), 0, bytes.size());
    }

    void delete(Field foreignKey, SubscriptionMessage subscription) {
        store.delete(key(foreignKey, subscription.primaryKey()));
    }

    /** Returns the subscriptions for a foreign key, in the order of the bytes of the left keys. */
    List<SubscriptionMessage> of(Field foreignKey) {
        // A cursor copies all unwritten entries of its range, so the range must end with the foreign key.
        KeyRange subscribers = KeyRange.beginningWith(key(foreignKey, new byte[0]));
        List<SubscriptionMessage> found = new ArrayList<>();
        try (StateCursor cursor = store.range(subscribers)) {
            while (cursor.next()) {
                byte[] value = cursor.value();
                found.add(SubscriptionMessage.MessageSerde.INSTANCE.deserialize(
                        value, Long.BYTES, value.length - Long.BYTES));
            }
        }
        return found;
    }
}
