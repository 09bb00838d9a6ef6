package io.splashdam.streams.state;

import io.splashdam.streams.KeyValue;
import java.util.Iterator;

/** Walks entries of a store; close it. Entries that change while it walks may be seen as they were or as they are. */
public interface KeyValueIterator<K, V> extends Iterator<KeyValue<K, V>>, AutoCloseable {
    /** The key that {@link #next} is going to answer; it stays where it is. */
    K peekNextKey();

    @Override
    void close();
}
