package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.cache.CachePool;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.cache.HeapState;
import io.splashdam.state.memory.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrowingCacheTest {
    private static final int ENTRY_BYTES = 64;
    private static final int OWN_ENTRIES = 1_000;
    private static final int OWN_BYTES = OWN_ENTRIES * ENTRY_BYTES;
    private static final int POOL_BYTES = 15 * OWN_BYTES;

    private HeapState heap = HeapState.FREE;
    private final CachePool pool = new CachePool(POOL_BYTES, () -> heap);
    private final CacheSize growing = new CacheSize(OWN_BYTES, OWN_BYTES, pool);
    private long offset;

    @Test
    void aCacheGrowsUntilItsKeysFitButItsCommitsDoNot() {
        StateStores stores = open(growing);
        update(stores, 6_000, 4);
        long written = stores.position("s");

        Peak peak = update(stores, 6_000, 2);

        assertThat(stores.position("s")).isEqualTo(written);
        assertThat(peak.uncommitted).isEqualTo(OWN_ENTRIES + 1);
    }

    @Test
    void keysThatNeverRecurBorrowNothing() {
        assertThat(update(open(growing), 20_000, 1).bytes).isLessThanOrEqualTo(OWN_BYTES + ENTRY_BYTES);
    }

    @Test
    void aGivenSizeIsUsedAndKept() {
        Peak peak = update(open(new CacheSize(4 * OWN_BYTES, OWN_BYTES, null)), 6_000, 4);

        assertThat(peak.bytes).isEqualTo(4 * OWN_BYTES + ENTRY_BYTES);
        assertThat(peak.uncommitted).isEqualTo(OWN_ENTRIES + 1);
    }

    @Test
    void writesAreLimitedAndSmallAfterARangeQuery() {
        StateStores stores = open(growing);
        assertThat(update(stores, 15_000, 4).unwritten).isEqualTo(8 * OWN_ENTRIES + 1);

        stores.store("s").all().close();
        commitIfFull(stores);

        assertThat(update(stores, 15_000, 1).unwritten).isEqualTo(OWN_ENTRIES + 1);
    }

    @Test
    void writesAreSmallIfTheKeysDoNotFitIntoTheLargestCache() {
        StateStores stores = open(growing);
        update(stores, 20_000, 4);

        assertThat(update(stores, 20_000, 1).unwritten).isEqualTo(OWN_ENTRIES + 1);
    }

    @Test
    void anIdleStoreGivesHalfOfThePoolToAnotherOneAndTheRestWhenItIsClosed() {
        StateStores first = open(growing);
        StateStores second = open(growing);
        update(first, 15_000, 4);

        assertThat(update(second, 20_000, 3).bytes).isEqualTo(OWN_BYTES + POOL_BYTES / 2 + ENTRY_BYTES);
        commitIfFull(first);
        assertThat(first.store("s").cacheBytes()).isLessThan(OWN_BYTES + POOL_BYTES / 2);

        first.close();
        assertThat(update(second, 20_000, 2).bytes).isEqualTo(OWN_BYTES + POOL_BYTES + ENTRY_BYTES);
    }

    @Test
    void aScarceHeapGetsItsMemoryBack() {
        StateStores stores = open(growing);
        update(stores, 15_000, 4);

        heap = HeapState.SCARCE;
        stores.commit(Map.of("s", offset));

        assertThat(stores.store("s").arena().length).isLessThan(OWN_BYTES);
        heap = HeapState.USED;
        assertThat(update(stores, 15_000, 2).bytes).isLessThanOrEqualTo(OWN_BYTES + ENTRY_BYTES);
    }

    @Test
    void valuesThatGrowCountAsUncommitted() {
        StateStores stores = open(new CacheSize(POOL_BYTES, OWN_BYTES, null));
        stores.store("s").put(new byte[1], new byte[1]);

        stores.store("s").put(new byte[1], new byte[OWN_BYTES]);

        assertThat(stores.isFull()).isTrue();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aCacheThatGrowsAndShrinksEqualsASortedMap(long seed) {
        Random random = new Random(seed);
        StoreWalk walk = new StoreWalk(random, 300);
        StateStores stores = open(new CacheSize(2_000, 2_000, pool));
        RawStore store = stores.store("s");
        store.keepCommittedValues();
        if (seed > 3) {
            store.keepCacheComplete();
        }
        NavigableMap<byte[], byte[]> committed = walk.snapshot();
        for (int i = 0; i < 1_000; i++) {
            heap = random.nextInt(20) == 0 && (seed <= 3 || i > 700) ? HeapState.SCARCE : HeapState.FREE;
            if (random.nextInt(50) == 0) {
                // The arena becomes so large that the next trim replaces it.
                store.put(new byte[0], new byte[300_000]);
                store.delete(new byte[0]);
            }
            walk.step(store);
            walk.compareCommitted(store, committed);
            if (stores.isFull()) {
                stores.commit(Map.of());
                committed = walk.snapshot();
            }
        }
        walk.compare(store);
    }

    @Test
    void aCompleteCacheNeedsNoLookupsUntilItCannotGrow() {
        CountingBackend backend = new CountingBackend(new MemoryBackend(1));
        StateStores stores = open(growing, backend);
        stores.store("s").keepCacheComplete();

        update(stores, 12_000, 2);
        assertThat(backend.puts).isZero();
        stores.commit(Map.of("s", offset));
        stores.write();
        assertThat(backend.puts).isEqualTo(12_000);
        update(stores, 12_000, 1);
        assertThat(backend.lookups).isZero();

        assertThat(update(stores, 20_000, 1).bytes).isLessThanOrEqualTo(OWN_BYTES + POOL_BYTES + ENTRY_BYTES);
        assertThat(stores.store("s").get(new byte[4])).isNotNull();
        assertThat(backend.lookups).isPositive();
    }

    @Test
    void aCompleteCacheDropsDeletedEntriesInsteadOfGrowing() {
        StateStores stores = open(growing);
        RawStore store = stores.store("s");
        store.keepCacheComplete();

        for (int i = 0; i < 20_000; i++) {
            store.put(ByteBuffer.allocate(4).putInt(i + 100).array(), new byte[8]);
            store.delete(ByteBuffer.allocate(4).putInt(i).array());
            commitIfFull(stores);
            assertThat(store.cacheBytes()).isLessThanOrEqualTo(OWN_BYTES);
        }

        assertThat(store.isCacheComplete()).isTrue();
        List<byte[]> values = new ArrayList<>();
        store.reader().forEachValue(values::add);
        assertThat(values).hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheDeletionsOfWrittenEntriesAreWritten(boolean isComplete) {
        CountingBackend backend = new CountingBackend(new MemoryBackend(1));
        StateStores stores = open(growing, backend);
        RawStore store = stores.store("s");
        if (isComplete) {
            store.keepCacheComplete();
        }
        store.putNew(new byte[1], new byte[8]);
        stores.commit(Map.of());
        stores.write();

        store.delete(new byte[1]);
        for (int i = 0; i < 5 * OWN_ENTRIES; i++) {
            byte[] key = ByteBuffer.allocate(4).putInt(i).array();
            store.putNew(key, new byte[8]);
            store.delete(key);
            commitIfFull(stores);
        }
        stores.commit(Map.of());
        stores.write();

        assertThat(backend.deletions).isEqualTo(1);
        assertThat(backend.range(0, null, null).next()).isFalse();
    }

    @Test
    void aCacheThatCannotStayCompleteReturnsWhatItHasBorrowed() {
        StateStores stores = open(growing);
        RawStore store = stores.store("s");
        store.keepCacheComplete();
        long peakBytes = 0;

        for (int key = 0; key < 40 * OWN_ENTRIES; key++) {
            store.putNew(ByteBuffer.allocate(4).putInt(key).array(), new byte[8]);
            commitIfFull(stores);
            peakBytes = Math.max(peakBytes, store.isCacheComplete() ? 0 : store.cacheBytes());
        }

        assertThat(peakBytes).isBetween(1L, 8L * OWN_BYTES + ENTRY_BYTES);
    }

    @Test
    void aCompleteCacheIsNotWrittenWithAnotherStoreThatIsFull() {
        List<StoreSpec> specs =
                List.of(new StoreSpec("s", ValueLayout.PLAIN, true), new StoreSpec("timers", ValueLayout.PLAIN, true));
        MemoryBackend backend = new MemoryBackend(2);
        StateStores stores = new StateStores(specs, backend, 2 * OWN_BYTES);
        stores.store("timers").keepCacheComplete();
        stores.store("timers").put(new byte[1], new byte[8]);
        stores.commit(Map.of("timers", 1L));

        update(stores, 3 * OWN_ENTRIES, 1);
        assertThat(stores.position("s")).isPositive();
        assertThat(stores.position("timers")).isEqualTo(StateBackend.NO_POSITION);
        assertThat(backend.get(1, new byte[1], 0, 1)).isNull();

        stores.commit(Map.of("s", offset));
        stores.write();
        assertThat(stores.position("timers")).isEqualTo(1);
        assertThat(backend.get(1, new byte[1], 0, 1)).hasSize(8);
    }

    @Test
    void anEntryWithinOneCommitNeedsNoTombstoneAfterTheCacheHasOverflowed() {
        StateStores stores = open(CacheSize.fixed(OWN_BYTES));
        RawStore store = stores.store("s");
        store.keepCacheComplete();
        update(stores, 3 * OWN_ENTRIES, 1);
        assertThat(store.isCacheComplete()).isFalse();
        byte[] written = new byte[4];
        byte[] brief = new byte[1];

        store.putNew(brief, new byte[8]);
        store.delete(brief);
        store.delete(written);

        assertThat(store.needsNoTombstone(store.slot(brief, 0, 1))).isTrue();
        assertThat(store.needsNoTombstone(store.slot(written, 0, 4))).isFalse();
    }

    private static StateStores open(CacheSize size) {
        return open(size, new MemoryBackend(1));
    }

    private static StateStores open(CacheSize size, StateBackend backend) {
        StoreSpec spec = new StoreSpec("s", ValueLayout.PLAIN, true).withType(StoreType.BuiltIn.PERSISTENT);
        return new StateStores(List.of(spec), backend, size);
    }

    private record Peak(long bytes, int uncommitted, long unwritten) {}

    /** Reads and writes all keys in turn, and commits as the engine does. */
    private Peak update(StateStores stores, int keys, int rounds) {
        RawStore store = stores.store("s");
        Peak peak = new Peak(0, 0, 0);
        for (int i = 0; i < keys * rounds; i++) {
            int slot = store.slot(ByteBuffer.allocate(4).putInt(i % keys).array(), 0, 4);
            store.load();
            store.put(slot, new byte[8], 0, 8);
            offset++;
            peak = new Peak(
                    Math.max(peak.bytes, store.cacheBytes()),
                    Math.max(peak.uncommitted, store.dirtyCount()),
                    Math.max(peak.unwritten, offset - stores.position("s")));
            commitIfFull(stores);
        }
        return peak;
    }

    private void commitIfFull(StateStores stores) {
        if (stores.isFull()) {
            stores.commit(Map.of("s", offset));
        }
    }
}
