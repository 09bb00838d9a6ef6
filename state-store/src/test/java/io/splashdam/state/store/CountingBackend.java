package io.splashdam.state.store;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StateWrite;
import org.jspecify.annotations.Nullable;

/** Counts the keys that are looked up and written in another backend. */
final class CountingBackend implements StateBackend {
    private final StateBackend backend;
    int lookups;
    int puts;
    int deletions;

    CountingBackend(StateBackend backend) {
        this.backend = backend;
    }

    @Override
    public byte @Nullable [] get(int store, byte[] bytes, int at, int length) {
        lookups++;
        return backend.get(store, bytes, at, length);
    }

    @Override
    public void multiGet(int store, byte[][] keys, byte[] @Nullable [] values, int count) {
        lookups += count;
        backend.multiGet(store, keys, values, count);
    }

    @Override
    public StateCursor range(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return backend.range(store, from, to);
    }

    @Override
    public StateCursor reverseRange(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return backend.reverseRange(store, from, to);
    }

    @Override
    public long approximateCount(int store) {
        return backend.approximateCount(store);
    }

    @Override
    public StateWrite write() {
        StateWrite write = backend.write();
        return new StateWrite() {
            @Override
            public void put(int store, byte[] key, int keyAt, int keyLength, byte[] value, int at, int length) {
                puts++;
                write.put(store, key, keyAt, keyLength, value, at, length);
            }

            @Override
            public void delete(int store, byte[] key, int keyAt, int keyLength) {
                deletions++;
                write.delete(store, key, keyAt, keyLength);
            }

            @Override
            public void deleteRange(int store, byte[] from, byte[] to) {
                write.deleteRange(store, from, to);
            }

            @Override
            public void position(int store, long nextOffset, long inStepMs) {
                write.position(store, nextOffset, inStepMs);
            }

            @Override
            public void apply() {
                write.apply();
            }
        };
    }

    @Override
    public long position(int store) {
        return backend.position(store);
    }

    @Override
    public void discard(int store) {
        backend.discard(store);
    }

    @Override
    public void flush() {
        backend.flush();
    }

    @Override
    public void close() {
        backend.close();
    }
}
