package io.splashdam.streams.state;

import java.io.Closeable;
import java.util.Iterator;

/** Iterates over versions of a key. Must be closed, and must be used by one thread only. */
public interface VersionedRecordIterator<V> extends Iterator<VersionedRecord<V>>, Closeable {
    @Override
    void close();
}
