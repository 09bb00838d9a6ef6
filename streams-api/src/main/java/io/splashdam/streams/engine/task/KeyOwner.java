package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.SerdeOutage;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.kstream.Windowed;
import org.jspecify.annotations.Nullable;

/** Finds the task that stores a key (docs/internals/order.md#where-keys-are). Owned by one thread. */
public final class KeyOwner {
    private final KeyRoute.Hash hash;
    private final @Nullable Codec<?> codec;
    private final ByteSink buffer = new ByteSink(32);

    /** @param user how the message about a missing serde names the source */
    public KeyOwner(KeyRoute.Hash hash, DefaultSerdes serdes, String user) {
        this.hash = hash;
        Codec<?> whole = hash.topic().isEmpty() ? null : Codecs.forStore(serdes.key(user, hash.serde()), hash.topic());
        this.codec = whole != null && hash.ignoresWindow() ? Codecs.withoutWindow(whole) : whole;
    }

    /** Returns the task for a key that a source has read from a partition. A record without a key stays there if it can. */
    public int of(Field key, int partition) {
        Field bytes = key.isNull() || codec == null || key.hasBytes(codec) ? key : rewritten(key, codec);
        return key.isNull() || bytes.length() < 0
                ? partition % hash.tasks()
                : PartitionHash.partition(bytes.bytes(), bytes.at(), bytes.length(), hash.tasks());
    }

    private Field rewritten(Field key, Codec<?> writer) {
        try {
            Field hashed =
                    hash.ignoresWindow() && key.get() instanceof Windowed<?> windowed ? Field.of(windowed.key()) : key;
            return hashed.serialized(writer, buffer);
        } catch (Exception e) {
            if (SerdeOutage.ofSerde(e) != null) {
                throw e;
            }
            // A filter may remove the record. Otherwise the store reports the failure to the application's handlers.
            return key;
        }
    }
}
