package io.splashdam.streams.state;

import io.splashdam.streams.processor.api.ReadOnlyRecord;
import java.io.Closeable;
import java.util.Iterator;

/** Iterates over the records of a store with headers. Must be closed, and must be used by one thread only. */
public interface ReadOnlyRecordIterator<K, V> extends Iterator<ReadOnlyRecord<K, V>>, Closeable {
    @Override
    void close();
}
