package io.splashdam.streams.engine.operator.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.values.IdDigest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedIdsTest {
    private static final long PERIOD_MS = 100;

    /** While a new store is filled, a commit flushes only the operators whose stores have changed. */
    @Test
    void aNewIdMakesTheStoreDirty() {
        StateStores stores = stores(1 << 20);
        var ids = new ForwardedIds(stores.store("ids"), PERIOD_MS);
        ids.add(new byte[] {1}, 0);
        ids.flush();
        stores.commit(Map.of("ids", 1L));
        assertThat(stores.store("ids").dirtyCount()).isZero();

        ids.add(new byte[] {2}, 0);

        assertThat(stores.store("ids").dirtyCount()).isPositive();
    }

    /** Has the proportions of the default cache in a heap of 256 MB. */
    @Test
    void theTablesStaySmallInASmallHeap() {
        long cacheBytes = 1 << 20;
        var ids = new ForwardedIds(stores(cacheBytes).store("ids"), PERIOD_MS, 16 * cacheBytes);
        long largestBytes = 0;

        for (int id = 0; id < 45_000; id++) {
            ids.add(ByteBuffer.allocate(16).putInt(id).array(), 0);
            largestBytes = Math.max(largestBytes, ids.heapBytes());
        }

        assertThat(largestBytes).isLessThan(2 * cacheBytes);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 4_000, 1 << 20})
    void findsTheDuplicatesOfAModelWheneverItsIdsReachTheStore(long cacheBytes) {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        RawStore store = stores(cacheBytes).store("ids");
        var ids = new ForwardedIds(store, PERIOD_MS);
        Map<Integer, List<Long>> forwardedMs = new HashMap<>();
        for (long nowMs = PERIOD_MS; nowMs < 10_000; nowMs++) {
            if (random.nextInt(100) == 0) {
                ids.flush();
                ids = random.nextInt(5) == 0 ? new ForwardedIds(store, PERIOD_MS) : ids;
            }
            int id = random.nextInt(120);
            long timestampMs = nowMs - random.nextLong(PERIOD_MS);
            List<Long> earlierMs = forwardedMs.computeIfAbsent(id, _ -> new ArrayList<>());
            boolean isFirst = earlierMs.stream().allMatch(each -> Math.abs(each - timestampMs) > PERIOD_MS);
            if (isFirst) {
                earlierMs.add(timestampMs);
            }
            ids.advance(timestampMs);
            byte[] bytes = {(byte) id};
            boolean hasDigest = random.nextInt(500) == 0;

            assertThat(
                            hasDigest
                                    ? ids.add(IdDigest.hash(bytes, 0, 1), timestampMs)
                                    : ids.addUnhashed(bytes, timestampMs))
                    .as("at %d, -Dseed=%d", nowMs, seed)
                    .isEqualTo(isFirst);
        }
    }

    private static StateStores stores(long cacheBytes) {
        var spec = new StoreSpec("ids", ValueLayout.PLAIN, true, StoreShape.window(2 * PERIOD_MS, false));
        return new StateStores(List.of(spec), new MemoryBackend(1), cacheBytes);
    }
}
