package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpiryTest {
    private final MemoryBackend backend = new MemoryBackend(2);

    private StateStores open(long ttlMs) {
        StoreSpec spec = new StoreSpec("rows", ValueLayout.TIMESTAMPED, true, StoreShape.expiring(ttlMs));
        StoreSpec listed = new StoreSpec("rows-expiry", ValueLayout.PLAIN, true);
        return new StateStores(List.of(spec, listed), backend, 1 << 20);
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(4).putInt(number).array();
    }

    private static byte[] value(long timestampMs) {
        return ByteBuffer.allocate(9).putLong(timestampMs).array();
    }

    private static void commit(StateStores stores) {
        stores.commit(Map.of());
        stores.write();
    }

    private static int count(StateStores stores) {
        int count = 0;
        try (StateCursor cursor = stores.store("rows").all()) {
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }

    private static int end(StateStores stores, int limit) {
        RawStore rows = stores.store("rows");
        int[] slots = new int[limit];
        int count = rows.expiry().removeExpired(slots);
        for (int i = 0; i < count; i++) {
            rows.delete(slots[i]);
        }
        commit(stores);
        return count;
    }

    @Test
    void expiredEntriesAreInvisibleBeforeTheyAreDeleted() {
        StateStores stores = open(10);
        RawStore rows = stores.store("rows");
        for (int i = 0; i < 5; i++) {
            rows.put(key(i), value(i));
        }
        rows.expiry().advance(12);
        assertThat(rows.get(key(2))).isNull();
        assertThat(rows.get(key(3))).isNotNull();
        assertThat(count(stores)).isEqualTo(2);
        assertThat(end(stores, 2)).isEqualTo(2);
        assertThat(rows.expiry().hasExpired()).isTrue();
        assertThat(end(stores, 2)).isEqualTo(1);
        assertThat(rows.expiry().hasExpired()).isFalse();
    }

    @Test
    void existingEntriesAreIndexedInStepsAfterAChangeOfTheTimeToLive() {
        StateStores before = open(1_000_000);
        for (int i = 0; i < 10; i++) {
            before.store("rows").put(key(i), value(i));
        }
        end(before, 100);
        StateStores stores = open(5);
        RawStore rows = stores.store("rows");
        rows.expiry().advance(11);
        assertThat(count(stores)).isEqualTo(3);
        assertThat(end(stores, 4)).as("until all keys are indexed").isZero();
        assertThat(open(5).store("rows").expiry().hasExpired())
                .as("after a restart")
                .isTrue();
        assertThat(end(stores, 4) + end(stores, 4) + end(stores, 4)).isEqualTo(7);
        assertThat(rows.expiry().hasExpired()).isFalse();
        assertThat(count(stores)).isEqualTo(3);
    }

    @Test
    void aRestartDoesNotSetTimeBack() {
        StateStores before = open(10);
        before.store("rows").put(key(1), value(1));
        before.store("rows").expiry().advanceToRecord(5);
        end(before, 100);
        assertThat(open(10).store("rows").expiry().timeMs()).isEqualTo(5);
    }
}
