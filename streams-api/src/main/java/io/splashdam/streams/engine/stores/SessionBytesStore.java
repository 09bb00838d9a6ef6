package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.store.RawSessionStore;
import io.splashdam.streams.engine.stores.typed.ChangelogKeys;
import io.splashdam.streams.engine.stores.typed.CopiedEntries;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateRestoreCallback;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.SessionBytesStoreSupplier;
import java.util.Comparator;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Implements the session store that a built-in supplier creates. Thread-safe. */
final class SessionBytesStore extends BytesStore implements SessionRanges<Bytes, byte[]> {
    /** The order in which Kafka's in-memory store returns sessions. */
    private static final Comparator<Windowed<Bytes>> BY_END = Comparator.<Windowed<Bytes>>comparingLong(
                    each -> each.window().end())
            .thenComparing(Windowed::key)
            .thenComparing(each -> each.window().start(), Comparator.reverseOrder());

    private final WindowEntries<Bytes, byte[]> entries = new WindowEntries<>(access(), ValueForm.PLAIN);

    SessionBytesStore(SessionBytesStoreSupplier supplier, boolean isPersistent) {
        super(supplier.name(), ValueLayout.PLAIN, StoreShape.session(supplier.retentionPeriod()), isPersistent);
    }

    @Override
    StateRestoreCallback restoreCallback() {
        return (key, value) -> put(ChangelogKeys.session(key), value);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> find(
            @Nullable Bytes from, @Nullable Bytes to, long earliestEndMs, long latestStartMs, boolean isBackward) {
        KeyValueIterator<Windowed<Bytes>, byte[]> found =
                entries.find(from, to, earliestEndMs, latestStartMs, isBackward);
        return persistent() ? found : CopiedEntries.sorted(found, isBackward ? BY_END.reversed() : BY_END);
    }

    @Override
    public void put(Windowed<Bytes> session, byte @Nullable [] value) {
        write(store -> new RawSessionStore(store)
                .put(
                        session.key().get(),
                        session.window().start(),
                        session.window().end(),
                        value));
    }

    @Override
    public byte @Nullable [] fetchSession(Bytes key, long startMs, long endMs) {
        return entries.session(key, startMs, endMs);
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
            long earliestSessionEndTime, long latestSessionEndTime) {
        return entries.sessionsByEnd(earliestSessionEndTime, latestSessionEndTime);
    }
}
