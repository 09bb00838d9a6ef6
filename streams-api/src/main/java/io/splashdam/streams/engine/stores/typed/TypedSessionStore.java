package io.splashdam.streams.engine.stores.typed;

import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.SessionStore;
import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Serializes the entries of a session store. */
public final class TypedSessionStore<K, V> extends TypedStore<K, V, SessionStore<Bytes, byte[]>>
        implements SessionStore<K, V> {
    /** Wraps a store of bytes. */
    public TypedSessionStore(SessionStore<Bytes, byte[]> bytes, StoreEntries.StoreDescription store) {
        super(bytes, new StoreEntries<>(store, bytes));
    }

    private Windowed<Bytes> raw(Windowed<K> session) {
        Objects.requireNonNull(session, "sessionKey can't be null");
        return new Windowed<>(entries.rawKey(session.key()), session.window());
    }

    @Override
    public void put(Windowed<K> session, @Nullable V value) {
        Windowed<Bytes> raw = raw(session);
        byte[] stored = entries.rawValue(value);
        bytes.put(raw, stored);
        entries.log(ChangelogKeys.session(raw), value, stored);
    }

    @Override
    public void remove(Windowed<K> session) {
        Windowed<Bytes> raw = raw(session);
        bytes.remove(raw);
        entries.log(ChangelogKeys.session(raw), null, null);
    }

    @Override
    public @Nullable V fetchSession(K key, long startMs, long endMs) {
        return entries.value(bytes.fetchSession(entries.rawKey(key), startMs, endMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(K key) {
        return typed(bytes.fetch(entries.rawKey(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> fetch(@Nullable K from, @Nullable K to) {
        return typed(bytes.fetch(entries.rawBound(from), entries.rawBound(to)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(K key) {
        return typed(bytes.backwardFetch(entries.rawKey(key)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFetch(@Nullable K from, @Nullable K to) {
        return typed(bytes.backwardFetch(entries.rawBound(from), entries.rawBound(to)));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(K key, long earliestEndMs, long latestStartMs) {
        return typed(bytes.findSessions(entries.rawKey(key), earliestEndMs, latestStartMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(
            @Nullable K from, @Nullable K to, long earliestEndMs, long latestStartMs) {
        return typed(bytes.findSessions(entries.rawBound(from), entries.rawBound(to), earliestEndMs, latestStartMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(K key, long earliestEndMs, long latestStartMs) {
        return typed(bytes.backwardFindSessions(entries.rawKey(key), earliestEndMs, latestStartMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> backwardFindSessions(
            @Nullable K from, @Nullable K to, long earliestEndMs, long latestStartMs) {
        return typed(
                bytes.backwardFindSessions(entries.rawBound(from), entries.rawBound(to), earliestEndMs, latestStartMs));
    }

    @Override
    public KeyValueIterator<Windowed<K>, V> findSessions(long earliestSessionEndTime, long latestSessionEndTime) {
        return typed(bytes.findSessions(earliestSessionEndTime, latestSessionEndTime));
    }

    private KeyValueIterator<Windowed<K>, V> typed(KeyValueIterator<Windowed<Bytes>, byte[]> raw) {
        return new MappedIterator<>(raw, entries::windowed, entries::value);
    }
}
