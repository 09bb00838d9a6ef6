package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.cache.CachePool;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.cache.HeapState;
import io.splashdam.state.memory.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheLoansTest {
    private static final int ENTRY_BYTES = 64;
    private static final int OWN_ENTRIES = 500;
    private static final int OWN_BYTES = OWN_ENTRIES * ENTRY_BYTES;
    private static final int TASKS = 8;
    private static final StoreSpec SPEC =
            new StoreSpec("s", ValueLayout.PLAIN, true).withType(StoreType.BuiltIn.PERSISTENT);

    private final CountingBackend firstBackend = new CountingBackend(new MemoryBackend(1));
    private List<StateStores> tasks = List.of();
    private int keys;

    @ParameterizedTest
    @ValueSource(ints = {1, 3, TASKS})
    void busyStoresFillTheRoomOfAllButNoMore(int busy) {
        CacheLoans loans = open(SPEC, CacheSize.fixed(OWN_BYTES));
        Random random = new Random(busy);

        while (!loans.needCommit()) {
            put(tasks.get(random.nextInt(busy)));
        }

        assertThat(keys).isBetween(TASKS * OWN_ENTRIES * 15 / 16, TASKS * OWN_ENTRIES + 1);
        commit();
        assertThat(loans.needCommit()).isFalse();
        assertThat(tasks).allMatch(task -> task.store("s").cacheBytes() <= OWN_BYTES);
    }

    @Test
    void aLenderGetsRoomWhenItBecomesBusy() {
        CacheLoans loans = open(SPEC, CacheSize.fixed(OWN_BYTES));

        while (!loans.needCommit()) {
            put(tasks.get(keys < 2 * OWN_ENTRIES ? 0 : 1));
        }

        assertThat(keys).isBetween(TASKS * OWN_ENTRIES * 15 / 16, TASKS * OWN_ENTRIES + 1);
    }

    @Test
    void loansEndWhenTheTasksChange() {
        CacheLoans loans = open(SPEC, CacheSize.fixed(OWN_BYTES));
        while (keys < 2 * OWN_ENTRIES) {
            put(tasks.getFirst());
            assertThat(loans.needCommit()).isFalse();
        }

        assertThat(new CacheLoans(tasks.subList(0, 1)).needCommit()).isTrue();
    }

    @Test
    void aCompleteCacheGrowsByAllThatItHasBorrowed() {
        var pool = new CachePool(100L * OWN_BYTES, () -> HeapState.FREE);
        CacheLoans loans = open(SPEC, new CacheSize(OWN_BYTES, OWN_BYTES, pool));
        tasks.getFirst().store("s").keepCacheComplete();

        while (!loans.needCommit()) {
            put(tasks.getFirst());
        }
        commit();

        assertThat(tasks.getFirst().store("s").isCacheComplete()).isTrue();
    }

    @Test
    void expiredWindowsAreNotWrittenEvenIfTheOthersExceedTheOwnShare() {
        var spec = new StoreSpec("s", ValueLayout.PLAIN, true, StoreShape.window(OWN_ENTRIES, true));
        CacheLoans loans = open(spec, CacheSize.fixed(OWN_BYTES));
        var windows = new RawWindowStore(tasks.getFirst().store("s"));
        windows.entries().time().addKeptTime(windows::streamTimeMs);

        while (!loans.needCommit()) {
            windows.put(new byte[1], keys++, new byte[8]);
        }
        commit();

        assertThat(keys).isGreaterThan(4 * OWN_ENTRIES);
        assertThat(firstBackend.puts).isBetween(OWN_ENTRIES, OWN_ENTRIES + 2);
    }

    private CacheLoans open(StoreSpec spec, CacheSize size) {
        tasks = Stream.concat(Stream.of(firstBackend), Stream.generate(() -> new MemoryBackend(1)))
                .limit(TASKS)
                .map(backend -> new StateStores(List.of(spec), backend, size))
                .toList();
        return new CacheLoans(tasks);
    }

    private void put(StateStores task) {
        task.store("s").put(ByteBuffer.allocate(4).putInt(keys++).array(), new byte[8]);
    }

    private void commit() {
        tasks.forEach(task -> task.commit(Map.of()));
    }
}
