package io.splashdam.streams.processor;

import org.jspecify.annotations.Nullable;

/**
 * Writes the records of a changelog to a store. It may be called by another thread than the task's, but never at the
 * same time.
 */
public interface StateRestoreCallback {
    /** Applies a record. A null value is a deletion. */
    void restore(byte[] key, byte @Nullable [] value);
}
