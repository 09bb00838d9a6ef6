package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueFormat;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.cache.CachePool;
import io.splashdam.state.cache.CacheSize;
import io.splashdam.state.cache.HeapState;
import io.splashdam.state.memory.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that entries which expire on the heap do not reach the backend, and that no read notices it
 * (docs/internals/design/stores.md).
 */
class ShortLivedEntriesTest {
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = new byte[8];
    private static final int ENTRY_BYTES = 81;
    private static final int OWN_BYTES = 100 * ENTRY_BYTES;

    /** Its segments have 60 s. */
    private static final StoreShape WINDOWS = StoreShape.window(10_000, false);

    private static final ValueFormat NUMBERS = new ValueFormat() {
        @Override
        public Object read(byte[] from, int at, int length) {
            return ByteBuffer.wrap(from).getLong(at);
        }

        @Override
        public void write(Object value, ByteSink into) {
            into.writeLong((Long) value);
        }
    };

    private final CountingBackend backend = new CountingBackend(new MemoryBackend(1));
    private final CacheSize growing = new CacheSize(OWN_BYTES, OWN_BYTES, new CachePool(1 << 20, () -> HeapState.FREE));

    @Test
    void aCacheGrowsUntilItsSegmentsAreDeletedBeforeTheyAreWritten() {
        StateStores stores = open(WINDOWS, growing);

        long peakBytes = fill(stores, 1_000_000);

        assertThat(backend.puts).isZero();
        assertThat(peakBytes).isBetween(4L * OWN_BYTES, 8L * OWN_BYTES + ENTRY_BYTES);
    }

    @Test
    void windowsThatLiveTooLongBorrowNothing() {
        long peakBytes = fill(open(StoreShape.window(3_600_000, false), growing), 1_000_000);

        assertThat(peakBytes).isLessThanOrEqualTo(OWN_BYTES + ENTRY_BYTES);
    }

    @Test
    void withAKeptTimeOnlyTheRetainedWindowsHaveToFit() {
        StateStores stores = open(WINDOWS, CacheSize.fixed(OWN_BYTES));
        stores.store("s").time().addKeptTime(stores.store("s").time()::streamTimeMs);

        fill(stores, 1_000_000);

        assertThat(backend.puts).isZero();
    }

    @Test
    void windowsStayUntilTheyHaveExpiredForTheOperatorThatIsFurthestBehind() {
        StateStores stores = open(WINDOWS, CacheSize.fixed(OWN_BYTES));
        RawStore store = stores.store("s");
        store.time().addKeptTime(store.time()::streamTimeMs);
        store.time().addKeptTime(() -> 20_001);

        fill(stores, 50_000);

        int slot = new RawWindowStore(store).slot(KEY, 0, 1, 10_000);
        store.load();
        assertThat(store.isPresent(slot)).isTrue();
    }

    @Test
    void aStoreThatKeepsExpiredWindowsDoesNotDropThem() {
        StateStores stores = open(WINDOWS, CacheSize.fixed(OWN_BYTES));
        RawStore store = stores.store("s");
        store.time().keepExpired();
        store.time().addKeptTime(store.time()::streamTimeMs);

        fill(stores, 50_000);

        assertThat(new RawWindowStore(store).fetch(KEY, 0)).isEqualTo(VALUE);
    }

    @Test
    void nothingExpiresBeforeTheFirstWatermarkOfAStoreWithoutALimit() {
        StateStores stores = open(StoreShape.window(Long.MAX_VALUE, false), CacheSize.fixed(OWN_BYTES));
        RawWindowStore windows = new RawWindowStore(stores.store("s"));
        windows.useWatermarks();

        fill(stores, 50_000);

        assertThat(windows.fetch(KEY, 0)).isEqualTo(VALUE);
    }

    @Test
    void anObjectDoesNotStayInTheSlotOfADroppedEntry() {
        // The limit of the unwritten entries is reached while there is still room for objects.
        StateStores stores = open(WINDOWS, new CacheSize(100 * OWN_BYTES, OWN_BYTES / 4, null));
        RawStore store = stores.store("s");
        store.time().addKeptTime(store.time()::streamTimeMs);
        RawWindowStore windows = new RawWindowStore(store);

        for (long timeMs = 0; timeMs < 100_000; timeMs += 200) {
            store.putObject(windows.slot(KEY, 0, 1, timeMs), 0, timeMs, NUMBERS);
            if (stores.isFull()) {
                stores.commit(Map.of("s", timeMs));
            }
            for (long readMs = Math.max(0, timeMs - 9_000); readMs <= timeMs; readMs += 200) {
                assertThat(store.object(windows.slot(KEY, 0, 1, readMs), NUMBERS))
                        .isEqualTo(readMs);
            }
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, 24);
    }

    /** Unless it is kept, the time goes back at a restart, and expired entries return. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void windowsEqualTheModel(long seed) {
        Random random = new Random(seed);
        boolean isTimeKept = seed % 2 == 0;
        StoreShape shape = StoreShape.window(60_000, seed % 3 == 0);
        WindowWalk walk = new WindowWalk(random, shape);
        long timeMs = -1;
        for (int run = 0; run < 8; run++) {
            try (StateStores stores = open(shape, CacheSize.fixed(1_500 + random.nextInt(6_000)))) {
                RawWindowStore store = new RawWindowStore(stores.store("s"));
                store.keepIndex(10_000);
                if (isTimeKept) {
                    store.entries().time().addKeptTime(store::streamTimeMs);
                    store.advance(timeMs);
                }
                walk.rolledBack(store);
                walk.compare(store);
                walk(stores, random, () -> walk.step(store));
                walk.committed();
                timeMs = store.streamTimeMs();
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void sessionsEqualTheModel(long seed) {
        Random random = new Random(seed);
        boolean isTimeKept = seed % 2 == 0;
        StoreShape shape = StoreShape.session(60_000);
        SessionWalk walk = new SessionWalk(random, shape);
        long timeMs = -1;
        for (int run = 0; run < 8; run++) {
            try (StateStores stores = open(shape, CacheSize.fixed(1_500 + random.nextInt(6_000)))) {
                RawSessionStore store = new RawSessionStore(stores.store("s"));
                store.keepIndex(10_000);
                if (isTimeKept) {
                    store.entries().time().addKeptTime(store::streamTimeMs);
                    store.advance(timeMs);
                }
                walk.rolledBack(store);
                walk.compare(store);
                walk(stores, random, () -> walk.step(store));
                walk.committed();
                timeMs = store.streamTimeMs();
            }
        }
    }

    /** Commits as the engine does, and writes as rarely as its flushes. */
    private static void walk(StateStores stores, Random random, Runnable step) {
        long position = Math.max(0, stores.position("s"));
        for (int i = 0; i < 300; i++) {
            step.run();
            position++;
            boolean isFlush = random.nextInt(100) == 0;
            if (isFlush || stores.isFull()) {
                stores.commit(Map.of("s", position));
            }
            if (isFlush) {
                stores.write();
            }
        }
        stores.commit(Map.of("s", position));
    }

    private StateStores open(StoreShape shape, CacheSize size) {
        StoreSpec spec = new StoreSpec("s", ValueLayout.PLAIN, true, shape).withType(StoreType.BuiltIn.PERSISTENT);
        return new StateStores(List.of(spec), backend, size);
    }

    /** Adds five windows for each second, and returns the largest size of the cache. */
    private static long fill(StateStores stores, long toMs) {
        RawWindowStore windows = new RawWindowStore(stores.store("s"));
        long peakBytes = 0;
        for (long timeMs = 0; timeMs < toMs; timeMs += 200) {
            windows.put(KEY, timeMs, VALUE);
            peakBytes = Math.max(peakBytes, windows.entries().cacheBytes());
            if (stores.isFull()) {
                stores.commit(Map.of("s", timeMs));
            }
        }
        return peakBytes;
    }
}
