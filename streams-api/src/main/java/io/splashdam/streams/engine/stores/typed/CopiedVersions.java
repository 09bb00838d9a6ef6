package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.state.VersionedRecord;
import io.splashdam.streams.state.VersionedRecordIterator;
import java.util.Iterator;

/** Iterates over versions that are on the heap. */
public record CopiedVersions<V>(Iterator<VersionedRecord<V>> versions) implements VersionedRecordIterator<V> {
    @Override
    public boolean hasNext() {
        return versions.hasNext();
    }

    @Override
    public VersionedRecord<V> next() {
        return versions.next();
    }

    @Override
    public void close() {}
}
