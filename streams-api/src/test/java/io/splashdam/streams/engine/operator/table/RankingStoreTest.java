package io.splashdam.streams.engine.operator.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.kstream.Ranked;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RankingStoreTest {
    private static final int UNCOMMITTED_BYTES = 100_000;

    private final StateStores stores = new StateStores(
            List.of(new StoreSpec("rows", ValueLayout.PLAIN, true, StoreShape.KEY_VALUE)),
            new MemoryBackend(1),
            new CacheSize(1 << 30, UNCOMMITTED_BYTES, null));
    private final RankingStore ranking = new RankingStore(stores.store("rows"), StandardCodecs.STRING);

    /** While a new store is filled, a commit flushes only the operators whose stores have changed. */
    @Test
    void theFirstChangeAfterACommitMakesTheStoreDirty() {
        put(0, 10);
        ranking.flush();
        stores.commit(Map.of("rows", 1L));

        put(0, 20);

        assertThat(stores.store("rows").dirtyCount()).isPositive();
    }

    @Test
    void rowsThatGrowCauseACommitBeforeTheyExceedATransaction() {
        for (int index = 0; index < 100; index++) {
            put(index, 10);
        }

        for (int index = 0; index < 100; index++) {
            put(index, UNCOMMITTED_BYTES / 20);
        }

        assertThat(stores.isFull()).isTrue();
    }

    private void put(int index, int rowBytes) {
        byte[] row = ByteBuffer.allocate(rowBytes)
                .putInt(Integer.BYTES)
                .putInt(index)
                .array();
        ranking.select(Field.of(new byte[1], StandardCodecs.BYTE_ARRAY), 0);
        ranking.replace(new RankedRow(row, List.of(new Ranked<>(1, index, ""))), index);
    }
}
