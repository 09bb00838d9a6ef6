package io.splashdam.streams.state;

import io.splashdam.streams.KeyValue;
import java.io.Closeable;
import java.util.Iterator;

/**
 * Iterates over entries of a store. It must be closed, and is not thread-safe. It may or may not see concurrent
 * changes.
 */
public interface KeyValueIterator<K, V> extends Iterator<KeyValue<K, V>>, Closeable {

    /** Returns the key of the next entry without advancing. Throws a {@code NoSuchElementException} at the end. */
    K peekNextKey();

    /** Releases the resources of the iterator. */
    @Override
    void close();
}
