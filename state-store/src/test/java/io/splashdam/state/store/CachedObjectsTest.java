package io.splashdam.state.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StateException;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueFormat;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store that receives objects cannot be told from one that receives their bytes. */
class CachedObjectsTest {
    private static final StoreSpec SPEC = new StoreSpec("rows", ValueLayout.TIMESTAMPED, true);
    private static final int MEGABYTE = 1 << 20;

    private final AtomicInteger conversions = new AtomicInteger();
    private volatile boolean isFailing;
    private int maxTextBytes = Integer.MAX_VALUE;

    private final ValueFormat text = new ValueFormat() {
        @Override
        public Object read(byte[] bytes, int at, int length) {
            conversions.incrementAndGet();
            return new String(bytes, at, length, UTF_8);
        }

        @Override
        public void write(Object value, ByteSink into) {
            conversions.incrementAndGet();
            if (isFailing) {
                throw new StateException("cannot write");
            }
            into.writeUtf8((String) value);
        }

        @Override
        public int maxBytes(Class<?> type) {
            return maxTextBytes;
        }
    };

    private static StateStores open(StoreSpec spec, long cacheBytes) {
        return new StateStores(List.of(spec), new MemoryBackend(1), cacheBytes);
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static int slot(RawStore store, int key) {
        int slot = store.slot(key(key), 0, Integer.BYTES);
        store.load();
        return slot;
    }

    private static byte[] stored(long timestampMs, String value) {
        return ByteBuffer.allocate(Long.BYTES + value.length())
                .putLong(timestampMs)
                .put(value.getBytes(UTF_8))
                .array();
    }

    private static List<String> entries(RawStore store) {
        List<String> entries = new ArrayList<>();
        try (StateCursor cursor = store.all()) {
            while (cursor.next()) {
                entries.add(HexFormat.of().formatHex(cursor.key()) + "="
                        + HexFormat.of().formatHex(cursor.value()));
            }
        }
        return entries;
    }

    /** Returns what a commit writes to the changelog. */
    private static List<String> changes(RawStore store) {
        List<String> changes = new ArrayList<>();
        byte[] arena = store.arena();
        for (int i = 0; i < store.dirtyCount(); i++) {
            int at = store.valueAt(store.dirtySlot(i));
            changes.add(HexFormat.of().formatHex(arena, at, at + Math.max(0, store.valueLength(store.dirtySlot(i)))));
        }
        return changes;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3_000, 20_000, MEGABYTE})
    void everyWayOfReadingSeesTheLastValue(int cacheBytes) {
        for (int seed = 0; seed < 10; seed++) {
            Random random = new Random(seed);
            List<StateStores> both = List.of(open(SPEC, cacheBytes), open(SPEC, cacheBytes));
            RawStore objects = both.get(0).store("rows");
            RawStore bytes = both.get(1).store("rows");
            if (seed % 2 == 0) {
                objects.allowCommittedReads();
                bytes.allowCommittedReads();
            }
            for (int step = 0; step < 2_000; step++) {
                int key = random.nextInt(40);
                String value = "v".repeat(random.nextInt(90)) + step;
                String where = "seed " + seed + ", step " + step;
                switch (random.nextInt(20)) {
                    case 0 -> List.of(objects, bytes).forEach(store -> store.delete(key(key)));
                    case 1 -> List.of(objects, bytes).forEach(store -> store.put(key(key), stored(7, value)));
                    case 2 -> assertThat(objects.get(key(key))).as(where).isEqualTo(bytes.get(key(key)));
                    case 3 -> assertThat(entries(objects)).as(where).isEqualTo(entries(bytes));
                    case 4 ->
                        assertThat(objects.readCommitted(CachedObjectsTest::entries))
                                .as(where)
                                .isEqualTo(bytes.readCommitted(CachedObjectsTest::entries));
                    case 5 -> {
                        if (random.nextBoolean()) {
                            assertThat(changes(objects)).as(where).isEqualTo(changes(bytes));
                        }
                        both.forEach(stores -> stores.commit(Map.of()));
                    }
                    case 6, 7, 8, 9 -> {
                        int slot = slot(objects, key);
                        assertThat(
                                        objects.isPresent(slot)
                                                ? stored(objects.timestampMs(slot), (String) objects.object(slot, text))
                                                : null)
                                .as(where)
                                .isEqualTo(bytes.get(key(key)));
                    }
                    default -> {
                        objects.putObject(objects.slot(key(key), 0, Integer.BYTES), step, value, text);
                        bytes.put(key(key), stored(step, value));
                    }
                }
            }
        }
    }

    @Test
    void aValueIsWrittenForTheCommitAndForFewSamples() {
        StateStores stores = open(SPEC, MEGABYTE);
        RawStore store = stores.store("rows");

        for (int i = 0; i < 6_400; i++) {
            int slot = slot(store, i % 10);
            store.putObject(slot, i, store.isPresent(slot) ? store.object(slot, text) : "first", text);
        }
        stores.commit(Map.of());

        assertThat(conversions.get()).isBetween(10, 10 + 101);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10_000})
    void largeValuesFillTheStoreAlthoughTheirSizeIsUnknown(int smallValuesBefore) {
        StateStores stores = open(SPEC, MEGABYTE);
        RawStore store = stores.store("rows");
        for (int i = 0; i < smallValuesBefore; i++) {
            store.putObject(slot(store, i % 1_000), 0, "small", text);
        }
        stores.commit(Map.of());

        int count = 0;
        for (; !stores.isFull(); count++) {
            store.putObject(slot(store, count), 0, "v".repeat(MEGABYTE / 100), text);
        }

        assertThat(count).isLessThanOrEqualTo(101);
    }

    @Test
    void objectsThatAreOnlyReadStayWithinTheLimit() {
        StateStores stores = open(SPEC, MEGABYTE);
        RawStore store = stores.store("rows");
        for (int i = 0; i < 3_000; i++) {
            store.put(key(i), stored(0, "v".repeat(100)));
        }

        for (int i = 0; i < 3_000; i++) {
            store.object(slot(store, i), text);
            assertThat(store.cacheBytes()).isLessThanOrEqualTo(MEGABYTE);
        }
        assertThat(store.cacheBytes()).isGreaterThan(3_000 * 160);
    }

    @Test
    void aValueThatCannotBeWrittenIsNeverCommittedWithItsOldBytes() {
        StateStores stores = open(SPEC, MEGABYTE);
        RawStore store = stores.store("rows");
        store.putObject(slot(store, 0), 0, "sample", text);
        store.putObject(slot(store, 0), 1, "pending", text);
        isFailing = true;

        assertThatThrownBy(store::arena).hasMessage("cannot write");
        assertThatThrownBy(() -> stores.commit(Map.of())).hasMessage("cannot write");
    }

    @Test
    void advancingTheTimeWritesNoObjectsWhileTheirSizeCannotMatter() {
        maxTextBytes = 120;
        StoreSpec spec = new StoreSpec("rows", ValueLayout.PLAIN, true, StoreShape.window(60_000, false));
        RawStore store = open(spec, MEGABYTE).store("rows");
        store.time().keepExpired();
        var windows = new RawWindowStore(store);

        for (int timeMs = 0; timeMs < 640; timeMs++) {
            windows.advance(timeMs);
            store.putObject(windows.slot(key(0), 0, Integer.BYTES, 0), 0, "v", text);
        }

        assertThat(conversions.get()).isLessThanOrEqualTo(11);
    }

    @ParameterizedTest
    @ValueSource(ints = {120, 5_000, Integer.MAX_VALUE})
    void expiredWindowsAreDeletedAtTheSameRecordAsWithBytes(int maxBytes) {
        maxTextBytes = maxBytes;
        StoreSpec spec = new StoreSpec("rows", ValueLayout.PLAIN, true, StoreShape.window(500, false));
        List<StateStores> both = List.of(open(spec, 100_000), open(spec, 100_000));
        both.forEach(stores -> stores.store("rows").time().keepExpired());
        List<List<Boolean>> isDeleted = List.of(new ArrayList<>(), new ArrayList<>());

        for (int i = 0; i < 6_000; i++) {
            for (int side = 0; side < 2; side++) {
                RawStore store = both.get(side).store("rows");
                int slot = new RawWindowStore(store).slot(key(0), 0, Integer.BYTES, i / 3 * 60_000L);
                store.load();
                String value = "v".repeat(40 * (1 + i % 3));
                if (side == 0) {
                    store.put(slot, value.getBytes(UTF_8), 0, value.length());
                } else {
                    store.putObject(slot, 0, value, text);
                }
                isDeleted.get(side).add(store.time().isTooOldToWrite(0));
            }
        }

        assertThat(isDeleted.get(0).indexOf(true))
                .isPositive()
                .isEqualTo(isDeleted.get(1).indexOf(true));
    }

    @Test
    @Timeout(120)
    void anotherThreadReadsWholeValuesThatNeverGoBack() {
        StateStores stores = open(SPEC, 20_000);
        RawStore store = stores.store("rows");
        store.put(key(0), stored(0, "0"));
        CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
            for (long seen = 0, changes = 0; changes < 300; ) {
                byte[] value = store.read(open -> open.get(key(0)), IllegalStateException::new);
                long round = ByteBuffer.wrap(value).getLong();
                assertThat(value).isEqualTo(stored(round, "" + round));
                assertThat(round).isGreaterThanOrEqualTo(seen);
                changes += round > seen ? 1 : 0;
                seen = round;
            }
        });

        for (int round = 1; !reader.isDone(); round++) {
            store.putObject(slot(store, 0), round, "" + round, text);
            store.putObject(slot(store, 1 + round % 500), round, "other", text);
            if (round % 7 == 0) {
                store.put(key(0), stored(round, "" + round));
            }
            if (stores.isFull()) {
                stores.commit(Map.of());
            }
        }
        reader.join();
    }
}
