package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.index.SlotList;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.RawSessionStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.state.store.SessionWalk;
import io.splashdam.state.store.StateStores;
import io.splashdam.state.store.WindowCursor;
import io.splashdam.state.store.WindowWalk;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares window and session stores in memory and in RocksDB with lists, with commits and restarts. */
class WindowedStoresTest {
    private static final StoreShape WINDOWS = StoreShape.window(150_000, false);
    private static final StoreShape DUPLICATES = StoreShape.window(150_000, true);
    private static final StoreShape SESSIONS = StoreShape.session(150_000);
    private static final List<StoreSpec> SPECS = List.of(
            new StoreSpec("w", ValueLayout.PLAIN, true, WINDOWS),
            new StoreSpec("d", ValueLayout.PLAIN, true, DUPLICATES),
            new StoreSpec("s", ValueLayout.PLAIN, true, SESSIONS));

    @TempDir
    Path temp;

    private StateStores open() {
        return open(6_000);
    }

    private StateStores open(long overlayBytes) {
        RocksMemory memory = RocksMemory.shared(RocksMemory.DEFAULT_BYTES);
        return new StateStores(SPECS, RocksBackend.open(temp.resolve("db"), SPECS, memory), overlayBytes);
    }

    /** Repeat one: {@code mvn -pl state-store test -Dtest=WindowedStoresTest}; the seed is in the test's name. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void windowsAndSessionsEqualTheModel(long seed) {
        Random random = new Random(seed);
        WindowWalk windows = new WindowWalk(random, WINDOWS);
        WindowWalk duplicates = new WindowWalk(random, DUPLICATES);
        SessionWalk sessions = new SessionWalk(random, SESSIONS);
        boolean inMemory = seed % 3 == 0;
        StateBackend kept = new MemoryBackend(SPECS.size());
        // The index has the same limit. It can contain a part of the entries, or all of them.
        long overlayBytes = seed % 2 == 0 ? 6_000 : 90_000;
        StateStores stores = inMemory ? new StateStores(SPECS, kept, overlayBytes) : open(overlayBytes);
        RawWindowStore w = windows(stores, "w", seed);
        RawWindowStore d = windows(stores, "d", seed);
        RawSessionStore s = sessions(stores, seed);
        long position = 0;
        for (int i = 0; i < 2_500; i++) {
            windows.step(w);
            duplicates.step(d);
            sessions.step(s);
            if (random.nextInt(20) == 0) {
                position += 1_000;
                stores.commit(Map.of("w", position, "d", position, "s", position));
                stores.write();
                windows.committed();
                duplicates.committed();
                sessions.committed();
            }
            if (random.nextInt(400) == 0) {
                if (inMemory) {
                    stores = new StateStores(SPECS, kept, overlayBytes);
                } else {
                    stores.close();
                    stores = open(overlayBytes);
                }
                w = windows(stores, "w", seed);
                d = windows(stores, "d", seed);
                s = sessions(stores, seed);
                windows.rolledBack(w);
                duplicates.rolledBack(d);
                sessions.rolledBack(s);
            }
        }
        windows.compare(w);
        duplicates.compare(d);
        sessions.compare(s);
        stores.close();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {4, 5, 6, 7, 8})
    @Tag("soak")
    void windowsAndSessionsEqualTheModelWithFurtherSeeds(long seed) {
        windowsAndSessionsEqualTheModel(seed);
    }

    private static RawWindowStore windows(StateStores stores, String name, long seed) {
        RawWindowStore windows = new RawWindowStore(stores.store(name));
        if (seed > 2) {
            windows.keepIndex(10_000);
        }

        return windows;
    }

    private static RawSessionStore sessions(StateStores stores, long seed) {
        RawSessionStore sessions = new RawSessionStore(stores.store("s"));
        if (seed > 2) {
            sessions.keepIndex(20_000);
        }
        return sessions;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIndexThatMayBeLargerThanTheCacheAvoidsCursors(boolean isAllowed) {
        AtomicInteger cursors = new AtomicInteger();
        try (StateStores stores = new StateStores(SPECS, counting(cursors), 6_000)) {
            stores.allowIndexBytes(isAllowed ? 1 << 20 : 0);
            RawWindowStore windows = windows(stores, "d", 3);
            for (int i = 0; i < 200; i++) {
                windows.put(new byte[] {(byte) i}, 1_000, new byte[] {1});
            }
            cursors.set(0);
            SlotList found = new SlotList();
            windows.find(new byte[] {7}, 0, 1, 0, 10_000, found);
            assertThat(found.count()).isEqualTo(1);
            assertThat(cursors.get() == 0).isEqualTo(isAllowed);
        }
    }

    private static StateBackend counting(AtomicInteger cursors) {
        StateBackend backend = new MemoryBackend(SPECS.size());
        return (StateBackend) Proxy.newProxyInstance(
                StateBackend.class.getClassLoader(),
                new Class<?>[] {StateBackend.class},
                (proxy, method, arguments) -> {
                    cursors.addAndGet(method.getName().equals("range") ? 1 : 0);
                    return method.invoke(backend, arguments);
                });
    }

    @Test
    void expiredWindowsAreDeletedWithTheNextWrite() {
        try (StateStores stores = open()) {
            RawWindowStore windows = new RawWindowStore(stores.store("w"));
            for (int i = 0; i < 1_000; i++) {
                windows.put(new byte[] {(byte) i}, i * 1_000L, new byte[] {1});
                if (i % 100 == 0) {
                    stores.commit(Map.of("w", (long) i));
                }
            }
            stores.commit(Map.of("w", 1_000L));
            stores.write();
            int count = 0;
            try (var cursor = stores.store("w").all()) {
                while (cursor.next()) {
                    count++;
                }
            }
            assertThat(count).isBetween(150, 150 + 75);
        }
    }

    /** The sequence numbers of a new run begin after those of the previous one. */
    @Test
    void duplicatesOfTwoRunsAtTheSameTimeAreBothKept() {
        for (int run = 1; run <= 3; run++) {
            try (StateStores stores = open()) {
                RawWindowStore windows = new RawWindowStore(stores.store("d"));
                windows.put(new byte[] {7}, 5L, new byte[] {(byte) run});
                stores.commit(Map.of("d", (long) 2 * run));
            }
        }
        try (StateStores stores = open();
                WindowCursor found = new RawWindowStore(stores.store("d")).fetch(new byte[] {7}, 5L, 5L)) {
            for (int run = 1; run <= 3; run++) {
                assertThat(found.next()).isTrue();
                assertThat(found.value()).containsExactly(run);
            }
            assertThat(found.next()).isFalse();
        }
    }

    @Test
    void storedTimeIsNotAnEntry() {
        try (StateStores stores = open()) {
            RawWindowStore windows = new RawWindowStore(stores.store("w"));
            RawSessionStore sessions = new RawSessionStore(stores.store("s"));
            windows.put(new byte[] {1}, 5L, new byte[] {2});
            windows.storedTimeMs(77);
            sessions.storedTimeMs(78);
            // Exceeds the retention time.
            for (int i = 1; i < 10; i++) {
                windows.put(new byte[] {1}, i * 100_000L, new byte[] {3});
            }
            stores.commit(Map.of("w", 1L, "s", 1L));
        }
        try (StateStores stores = open()) {
            RawWindowStore windows = new RawWindowStore(stores.store("w"));
            RawSessionStore sessions = new RawSessionStore(stores.store("s"));
            assertThat(windows.streamTimeMs()).isEqualTo(900_000);
            assertThat(windows.storedTimeMs()).isEqualTo(77);
            assertThat(sessions.storedTimeMs()).isEqualTo(78);
            assertThat(sessions.streamTimeMs()).isEqualTo(-1);
            try (WindowCursor cursor = windows.all()) {
                while (cursor.next()) {
                    assertThat(cursor.key()).containsExactly(1);
                }
            }
        }
    }
}
