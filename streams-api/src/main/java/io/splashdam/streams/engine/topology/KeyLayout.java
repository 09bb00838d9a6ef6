package io.splashdam.streams.engine.topology;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Says where the keys of a store contain the key of the record, so that its entries can move to other tasks
 * (docs/internals/design/backups.md).
 */
public interface KeyLayout {
    /** The store uses the key of the record. */
    KeyLayout PLAIN = key -> key;

    /** The key of the record comes first, after its length in four bytes. */
    KeyLayout SIZED_PREFIX = key -> key.slice(Integer.BYTES, key.getInt(0));

    /** Returns the layout with so many other bytes before and after the key of the record. */
    static KeyLayout between(int bytesBefore, int bytesAfter) {
        return key -> key.slice(bytesBefore, key.limit() - bytesBefore - bytesAfter);
    }

    /**
     * Returns the key of the record, or null for an entry that describes the whole task.
     *
     * @param key from index 0 to its limit, without the times that a window or session store appends
     */
    @Nullable
    ByteBuffer recordKey(ByteBuffer key);
}
