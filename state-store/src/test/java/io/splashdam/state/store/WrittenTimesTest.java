package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateWrite;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The stores have no cache, so that each commit writes and forgets all entries. */
class WrittenTimesTest {
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = {2};
    private static final StoreShape WINDOWS = StoreShape.window(1_000_000, false);

    private final CountingBackend backend = new CountingBackend(new MemoryBackend(1));

    @Test
    void onlyWindowsUpToTheLatestWrittenOneAreLookedUp() {
        StateStores stores = open(WINDOWS);
        RawWindowStore windows = new RawWindowStore(stores.store("s"));
        assertThat(isPresent(windows, 100)).isFalse();
        windows.put(KEY, 100, VALUE);
        stores.commit(Map.of());
        backend.lookups = 0;

        assertThat(isPresent(windows, 101)).isFalse();
        assertThat(windows.fetch(KEY, 102)).isNull();
        assertThat(backend.lookups).isZero();
        assertThat(isPresent(windows, 100)).isTrue();
    }

    @Test
    void aReopenedStoreLooksUpItsLastSegmentAndItsStoredTimes() {
        try (StateStores stores = open(WINDOWS)) {
            RawWindowStore windows = new RawWindowStore(stores.store("s"));
            windows.put(KEY, 2 * WINDOWS.segmentMs() - 1, VALUE);
            windows.storedTimeMs(7);
            stores.commit(Map.of());
        }

        RawWindowStore windows = new RawWindowStore(open(WINDOWS).store("s"));

        assertThat(isPresent(windows, 2 * WINDOWS.segmentMs() - 1)).isTrue();
        assertThat(windows.storedTimeMs()).isEqualTo(7);
        backend.lookups = 0;
        assertThat(isPresent(windows, 2 * WINDOWS.segmentMs())).isFalse();
        assertThat(backend.lookups).isZero();
    }

    @Test
    void anEmptyKeyValueStoreLooksUpNothingUntilItIsRestored() {
        StateStores stores = open(StoreShape.KEY_VALUE);
        RawStore store = stores.store("s");
        store.slot(VALUE, 0, 1);
        store.load();
        assertThat(backend.lookups).isZero();

        StateWrite write = stores.restoreWrite();
        write.put(0, KEY, 0, 1, VALUE, 0, 1);
        write.apply();

        assertThat(store.get(KEY)).isEqualTo(VALUE);
        int slot = store.slot(KEY, 0, 1);
        store.load();
        assertThat(store.isPresent(slot)).isTrue();
    }

    @Test
    void onlyTheDeletionOfAWindowThatMayHaveBeenWrittenIsWritten() {
        StateStores stores = open(WINDOWS);
        RawWindowStore windows = new RawWindowStore(stores.store("s"));
        windows.put(KEY, 100, VALUE);
        stores.commit(Map.of());

        windows.put(KEY, 100, null);
        windows.put(KEY, 101, VALUE);
        windows.put(KEY, 101, null);
        windows.put(KEY, 102, VALUE);
        stores.commit(Map.of());

        assertThat(backend.deletions).isEqualTo(1);
        assertThat(windows.fetch(KEY, 100)).isNull();
    }

    private StateStores open(StoreShape shape) {
        return new StateStores(List.of(new StoreSpec("s", ValueLayout.PLAIN, true, shape)), backend, 0);
    }

    private static boolean isPresent(RawWindowStore windows, long startMs) {
        int slot = windows.slot(KEY, 0, KEY.length, startMs);
        windows.entries().load();
        return windows.entries().isPresent(slot);
    }
}
