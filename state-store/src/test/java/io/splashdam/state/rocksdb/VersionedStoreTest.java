package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.state.changelog.ChangelogRestore;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.StateStores;
import io.splashdam.state.store.VersionedStore;
import io.splashdam.state.store.VersionedWalk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares versioned stores in memory and in RocksDB with a list, with commits, restarts and restores. */
class VersionedStoreTest {
    private static final long RETENTION_MS = 120_000;
    private static final byte[] KEY = {7};

    @TempDir
    Path temp;

    private static List<StoreSpec> specs(StoreShape shape) {
        return List.of(new StoreSpec("v", ValueLayout.TIMESTAMPED, true, shape));
    }

    private StateStores open(List<StoreSpec> specs, long overlayBytes) {
        RocksMemory memory = RocksMemory.shared(RocksMemory.DEFAULT_BYTES);
        return new StateStores(specs, RocksBackend.open(temp.resolve("db"), specs, memory), overlayBytes);
    }

    /** Repeat one: {@code mvn -pl state-store test -Dtest=VersionedStoreTest}; the seed is in the test's name. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void versionsEqualTheModel(long seed) {
        Random random = new Random(seed);
        VersionedWalk walk = new VersionedWalk(random, RETENTION_MS);
        List<StoreSpec> specs = specs(StoreShape.versioned(RETENTION_MS, seed % 4 == 0 ? 500_000 : 10_000 * seed));
        boolean inMemory = seed % 3 == 0;
        StateBackend kept = new MemoryBackend(1);
        long overlayBytes = seed % 2 == 0 ? 6_000 : 90_000;
        StateStores stores = inMemory ? new StateStores(specs, kept, overlayBytes) : open(specs, overlayBytes);
        VersionedStore store = new VersionedStore(stores.store("v"));
        long position = 0;
        for (int i = 0; i < 2_500; i++) {
            walk.step(store);
            if (random.nextInt(20) == 0) {
                stores.commit(Map.of("v", ++position));
                if (random.nextBoolean()) {
                    stores.write();
                }
                walk.committed();
            }
            if (random.nextInt(400) == 0) {
                stores.commit(Map.of("v", ++position));
                stores.write();
                walk.committed();
                // This change is lost.
                walk.step(store);
                if (inMemory) {
                    stores = new StateStores(specs, kept, overlayBytes);
                } else {
                    stores.close();
                    stores = open(specs, overlayBytes);
                }
                store = new VersionedStore(stores.store("v"));
                walk.rolledBack();
                walk.compare(store);
            }
        }
        walk.compare(store);
        stores.close();
    }

    /** The changelog records of one store restore the same versions in another one, in any number of steps. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void changelogRestoresEveryVersion(long seed) {
        Random random = new Random(seed);
        VersionedWalk walk = new VersionedWalk(random, RETENTION_MS);
        List<StoreSpec> specs = specs(StoreShape.versioned(RETENTION_MS));
        Log log = new Log();
        StateStores stores = new StateStores(specs, new MemoryBackend(1), 1 << 20);
        StateStores restored = seed % 2 == 0 ? open(specs, 4_000) : new StateStores(specs, new MemoryBackend(1), 4_000);
        VersionedStore store = new VersionedStore(stores.store("v"));
        for (int i = 0; i < 2_000; i++) {
            walk.step(store);
            if (random.nextInt(50) == 0) {
                log.addChangesOf(stores);
            }
            if (random.nextInt(500) == 0) {
                ChangelogRestore.run(restored, "v", log);
            }
        }
        log.addChangesOf(stores);
        ChangelogRestore.run(restored, "v", log);
        walk.compare(new VersionedStore(restored.store("v")));
        restored.close();
    }

    /** The changelog as compaction leaves it, with the last record of each key. */
    @Test
    void theLastRecordOfAKeyInTheChangelogIsItsNewestVersion() {
        List<StoreSpec> specs = specs(StoreShape.versioned(RETENTION_MS));
        StateStores stores = new StateStores(specs, new MemoryBackend(1), 1 << 20);
        VersionedStore store = new VersionedStore(stores.store("v"));
        Log log = new Log();
        store.put(KEY, 10, text("ten"));
        store.put(KEY, 5, text("five"));
        log.addChangesOf(stores);
        assertThat(log.last()).isEqualTo("10 ten");
        store.put(KEY, 20, null);
        store.put(KEY, 15, text("fifteen"));
        log.addChangesOf(stores);
        assertThat(log.last()).isEqualTo("20 null");
    }

    @Test
    void anOldVersionIsRefusedAndWhatEndedIsForgotten() {
        List<StoreSpec> specs = specs(StoreShape.versioned(RETENTION_MS, 1_000));
        StateStores stores = open(specs, 1 << 20);
        VersionedStore store = new VersionedStore(stores.store("v"));
        for (int i = 0; i < 1_000; i++) {
            store.put(KEY, i * 1_000L, text("" + i));
            store.put(new byte[] {(byte) i}, i * 1_000L, text("x"));
            stores.commit(Map.of("v", (long) i));
        }
        stores.write();
        assertThat(store.put(KEY, 999_000 - RETENTION_MS - 1, text("late"))).isEqualTo(VersionedStore.NOT_PUT);
        assertThat(store.put(KEY, 999_000 - RETENTION_MS, text("late"))).isEqualTo(880_000);
        assertThat(store.get(KEY, 999_000 - RETENTION_MS - 1)).isNull();
        assertThat(Objects.requireNonNull(store.get(KEY, 900_500)).value()).isEqualTo(text("900"));
        int rows = 0;
        try (var cursor = stores.store("v").all()) {
            while (cursor.next()) {
                rows++;
            }
        }
        assertThat(rows)
                .as("latest of 256 keys, and 122 segments of at most two")
                .isLessThan(256 + 2 * 124);
        stores.close();
    }

    private static byte[] text(String of) {
        return of.getBytes(StandardCharsets.UTF_8);
    }

    // Never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Change(byte[] key, long timeMs, byte @Nullable [] value) {}

    private static final class Log implements ChangelogReader {
        private final List<Change> records = new ArrayList<>();

        void addChangesOf(StateStores stores) {
            Objects.requireNonNull(stores.store("v").versionChanges())
                    .forEach((timeMs, streamTimeMs, bytes, keyAt, keyLength, valueAt, valueLength) ->
                            records.add(new Change(
                                    copy(bytes, keyAt, keyLength), timeMs, copyOrNull(bytes, valueAt, valueLength))));
            stores.commit(Map.of("v", (long) records.size()));
        }

        private static byte[] copy(byte[] bytes, int at, int length) {
            return java.util.Arrays.copyOfRange(bytes, at, at + length);
        }

        private static byte @Nullable [] copyOrNull(byte[] bytes, int at, int length) {
            return length < 0 ? null : copy(bytes, at, length);
        }

        String last() {
            Change last = records.getLast();
            return last.timeMs() + " "
                    + (last.value() == null ? "null" : new String(last.value(), StandardCharsets.UTF_8));
        }

        @Override
        public long beginningOffset() {
            return 0;
        }

        @Override
        public long endOffset() {
            return records.size();
        }

        @Override
        public long read(long fromOffset, RecordReceiver sink) {
            long end = Math.min(records.size(), fromOffset + 100);
            for (int i = (int) fromOffset; i < end; i++) {
                Change change = records.get(i);
                byte[] value = change.value();
                sink.accept(
                        change.timeMs(),
                        change.key(),
                        0,
                        change.key().length,
                        value == null ? new byte[0] : value,
                        0,
                        value == null ? -1 : value.length);
            }
            return end;
        }

        @Override
        public void close() {}
    }
}
