package io.splashdam.streams.processor;

import io.splashdam.streams.KeyValue;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Writes the records of a changelog to a store, many at a time. */
public interface BatchingStateRestoreCallback extends StateRestoreCallback {
    /** Applies records in the order of the changelog. A null value is a deletion. */
    void restoreAll(Collection<KeyValue<byte[], byte[]>> records);

    /** Throws an {@link UnsupportedOperationException}; the library calls {@link #restoreAll} only. */
    @Override
    default void restore(byte[] key, byte @Nullable [] value) {
        throw new UnsupportedOperationException("Use restoreAll instead");
    }
}
