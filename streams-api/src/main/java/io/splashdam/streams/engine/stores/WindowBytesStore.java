package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.stores.typed.ChangelogKeys;
import io.splashdam.streams.engine.stores.typed.CopiedEntries;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.StateRestoreCallback;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.TimestampedBytesStore;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import java.util.Comparator;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Implements the window store that a built-in supplier creates. Thread-safe. */
class WindowBytesStore extends BytesStore implements WindowRanges<Bytes, byte[]> {
    /** The order in which Kafka's in-memory store returns windows. */
    private static final Comparator<Windowed<Bytes>> BY_START = Comparator.<Windowed<Bytes>>comparingLong(
                    each -> each.window().start())
            .thenComparing(Windowed::key);

    private final long windowSizeMs;
    private final WindowEntries<Bytes, byte[]> entries;

    WindowBytesStore(WindowBytesStoreSupplier supplier, boolean isPersistent) {
        super(
                supplier.name(),
                ValueLayout.PLAIN,
                StoreShape.window(supplier.retentionPeriod(), supplier.retainDuplicates()),
                isPersistent);
        this.windowSizeMs = supplier.windowSize();
        this.entries = new WindowEntries<>(access(), ValueForm.PLAIN);
    }

    @Override
    long windowSizeMs() {
        return windowSizeMs;
    }

    @Override
    StateRestoreCallback restoreCallback() {
        return (key, value) -> put(ChangelogKeys.keyOfWindow(key), value, ChangelogKeys.startMs(key));
    }

    @Override
    public KeyValueIterator<Windowed<Bytes>, byte[]> find(
            @Nullable Bytes from, @Nullable Bytes to, long fromMs, long toMs, boolean isBackward) {
        KeyValueIterator<Windowed<Bytes>, byte[]> found = entries.find(from, to, fromMs, toMs, isBackward);
        return persistent() ? found : CopiedEntries.sorted(found, isBackward ? BY_START.reversed() : BY_START);
    }

    @Override
    public void put(Bytes key, byte @Nullable [] value, long windowStartMs) {
        write(store -> new RawWindowStore(store).put(key.get(), windowStartMs, value));
    }

    @Override
    public byte @Nullable [] fetch(Bytes key, long timeMs) {
        return entries.window(key, timeMs);
    }

    static final class Timestamped extends WindowBytesStore implements TimestampedBytesStore {
        Timestamped(WindowBytesStoreSupplier supplier) {
            super(supplier, true);
        }
    }
}
