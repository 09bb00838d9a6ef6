package io.splashdam.engine.stores;

import io.splashdam.engine.serde.Codec;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.processor.StateStore;
import org.apache.kafka.common.IsolationLevel;

/** Creates typed views of stores. */
public final class StoreViews {
    private StoreViews() {}

    /**
     * Returns a view with everything that the store keeps, for the store's own thread.
     *
     * @param dropped called for each entry that is too old to be put
     */
    public static StateStore of(
            KeyValueStore store, Codec<?> keySerde, Codec<?> valueSerde, long windowSizeMs, Runnable dropped) {
        return of(StoreAccess.ofTask(store, keySerde, valueSerde, windowSizeMs), ValueForm.of(store.spec()), dropped);
    }

    /** Returns a view like {@link #of}, but of the values alone. */
    public static StateStore plain(
            KeyValueStore store, Codec<?> keySerde, Codec<?> valueSerde, long windowSizeMs, Runnable dropped) {
        return of(StoreAccess.ofTask(store, keySerde, valueSerde, windowSizeMs), ValueForm.PLAIN, dropped);
    }

    /** Returns a view like {@link #of}, but without headers. */
    public static StateStore timestamped(
            KeyValueStore store, Codec<?> keySerde, Codec<?> valueSerde, long windowSizeMs, Runnable dropped) {
        ValueForm form = store.spec().layout().hasTimestamp() ? ValueForm.TIMESTAMPED : ValueForm.PLAIN;
        return of(StoreAccess.ofTask(store, keySerde, valueSerde, windowSizeMs), form, dropped);
    }

    /** Returns the view of a global store that processors get. */
    public static StateStore ofShared(SharedStore shared, Codec<?> keySerde, Codec<?> valueSerde, long windowSizeMs) {
        StoreSpec spec = shared.read(KeyValueStore::spec);
        return of(StoreAccess.ofShared(spec, shared, keySerde, valueSerde, windowSizeMs), ValueForm.of(spec));
    }

    /** Returns a view whose values have a form that the store supports. */
    public static StateStore of(StoreAccess access, ValueForm form) {
        return of(access, form, () -> {});
    }

    private static StateStore of(StoreAccess access, ValueForm form, Runnable dropped) {
        return switch (access.spec().shape().kind()) {
            case KEY_VALUE -> access.writable() != null ? KeyValueView.of(access, form) : SharedView.of(access, form);
            case WINDOW -> WindowedViews.ofWindows(access, form);
            case SESSION -> WindowedViews.ofSessions(access, form);
            case VERSIONED -> VersionedViews.ofPartition(access, dropped);
        };
    }

    /** Returns a read-only view like another one, whose type the caller names. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    static <S> S readOnly(StoreAccess access, ValueForm form, IsolationLevel level) {
        return (S) of(access.readOnly(level), form);
    }
}
