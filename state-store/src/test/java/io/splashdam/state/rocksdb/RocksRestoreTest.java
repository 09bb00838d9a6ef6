package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.state.changelog.ChangelogRestore;
import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.state.store.StateStores;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores RocksDB stores whose position differs from the end of their changelog. */
class RocksRestoreTest {
    private static final List<StoreSpec> SPECS = List.of(new StoreSpec("s", ValueLayout.PLAIN, true));
    private static final long DAY_MS = 86_400_000;

    @TempDir
    Path temp;

    private final Changelog log = new Changelog();

    private StateStores open(Path directory) {
        return new StateStores(SPECS, RocksBackend.open(directory, SPECS, RocksMemory.shared(32 << 20)), 1 << 20);
    }

    private StateStores open() {
        return open(temp.resolve("0_0"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void put(StateStores stores, String key, String value) {
        stores.store("s").put(bytes(key), bytes(value));
        log.add(key, value);
    }

    private static Map<String, String> content(StateStores stores) {
        Map<String, String> all = new TreeMap<>();
        try (var cursor = stores.store("s").range(null, null)) {
            while (cursor.next()) {
                all.put(
                        new String(cursor.key(), StandardCharsets.UTF_8),
                        new String(cursor.value(), StandardCharsets.UTF_8));
            }
        }
        return all;
    }

    private ChangelogRestore.Outcome restore(StateStores stores, long nowMs) {
        return ChangelogRestore.run(stores, "s", log, nowMs, RestoreProgress.NONE);
    }

    @Test
    void changesMissingAfterAKillAreRestored() {
        try (StateStores stores = open()) {
            put(stores, "a", "1");
            stores.commit(Map.of("s", log.end()), 1000);
            stores.write();
            // The changelog contains this change, but the store is never written.
            put(stores, "a", "2");
        }
        try (StateStores stores = open()) {
            assertThat(content(stores)).isEqualTo(Map.of("a", "1"));
            assertThat(restore(stores, 2000)).isEqualTo(new ChangelogRestore.Outcome(new RestorePlan.Tail(1, 2), 1));
            assertThat(content(stores)).isEqualTo(Map.of("a", "2"));
        }
        try (StateStores stores = open()) {
            assertThat(restore(stores, 3000).plan()).isEqualTo(new RestorePlan.Complete(2));
        }
    }

    @Test
    void entriesThatHaveBeenWrittenBeforeTheirPositionAreRestoredAgain() {
        interruptWriteAfterFirstPart();

        try (StateStores stores = open()) {
            assertThat(content(stores)).containsOnlyKeys("a", "large");
            assertThat(restore(stores, 2000).plan()).isEqualTo(new RestorePlan.Tail(0, 4));
            assertThat(content(stores)).containsOnlyKeys("a", "large", "z").containsEntry("a", "2");
        }
    }

    @Test
    void entriesBeforeTheirPositionAreDroppedIfTheLogHasLostThem() {
        interruptWriteAfterFirstPart();
        log.cutAt(1);

        try (StateStores stores = open()) {
            assertThat(restore(stores, 2000).plan()).isInstanceOf(RestorePlan.Full.class);
            assertThat(content(stores)).isEqualTo(Map.of("a", "1"));
        }
        try (StateStores stores = open()) {
            assertThat(restore(stores, 3000).plan()).isEqualTo(new RestorePlan.Complete(1));
        }
    }

    /** The uncommitted change of a second store ends the write, as a crash would. */
    private void interruptWriteAfterFirstPart() {
        List<StoreSpec> specs = List.of(SPECS.getFirst(), new StoreSpec("other", ValueLayout.PLAIN, true));
        RocksBackend backend = RocksBackend.open(temp.resolve("0_0"), specs, RocksMemory.shared(32 << 20));
        try (StateStores stores = new StateStores(specs, backend, 16 << 20)) {
            restore(stores, 1000);
            put(stores, "a", "1");
            put(stores, "a", "2");
            put(stores, "large", "-".repeat(300_000));
            put(stores, "z", "1");
            stores.commit(Map.of("s", log.end()), 1000);
            stores.store("other").put(bytes("a"), bytes("1"));
            assertThatIllegalStateException().isThrownBy(stores::write);
        }
    }

    @Test
    void aWriteInSeveralPartsLeavesAllEntriesAndTheirPosition() {
        Map<String, String> expected;
        try (StateStores stores = open()) {
            restore(stores, 1000);
            for (int key = 0; key < 800; key++) {
                put(stores, "key" + key, key + "-".repeat(1_000));
            }
            expected = content(stores);
            stores.commit(Map.of("s", log.end()), 1000);
        }

        try (StateStores stores = open()) {
            assertThat(restore(stores, 2000).plan()).isEqualTo(new RestorePlan.Complete(800));
            assertThat(content(stores)).hasSize(800).isEqualTo(expected);
        }
    }

    @Test
    void aStoreAheadOfItsLogIsRestoredFromTheBeginningWithTheReason() {
        try (StateStores stores = open()) {
            put(stores, "a", "1");
            put(stores, "b", "1");
            stores.commit(Map.of("s", log.end()), 1000);
        }
        // The log has lost its end in a power failure.
        log.cutAt(1);
        try (StateStores stores = open()) {
            RestorePlan plan = restore(stores, 2000).plan();
            assertThat(plan)
                    .isEqualTo(new RestorePlan.Full(
                            0,
                            1,
                            "the changelog ends at offset 1, before the store's position 2, so it has lost records that"
                                    + " the store contains"));
            assertThat(content(stores)).isEqualTo(Map.of("a", "1"));
        }
    }

    @Test
    void aPositionOlderThanTheLogsStartIsRestoredFromTheBeginning() {
        try (StateStores stores = open()) {
            put(stores, "gone", "1");
            stores.commit(Map.of("s", log.end()), 1000);
        }
        log.add("gone", null);
        log.add("b", "1");
        // The deletion is no longer in the log.
        log.beginAt(2);
        try (StateStores stores = open()) {
            assertThat(restore(stores, 2000).plan().toString()).contains("deletions may be missing");
            assertThat(content(stores)).isEqualTo(Map.of("b", "1"));
        }
    }

    @Test
    void storeOlderThanTheTombstonesIsRestoredCompletely() {
        try (StateStores stores = open()) {
            put(stores, "gone", "1");
            put(stores, "kept", "1");
            stores.commit(Map.of("s", log.end()), 1000);
        }
        log.add("gone", null);
        log.add("b", "1");
        // Compaction has removed all records of "gone", including the tombstone.
        log.compact(0, 2);
        try (StateStores stores = open()) {
            assertThat(restore(stores, 1000 + DAY_MS).plan())
                    .isEqualTo(new RestorePlan.Full(
                            0,
                            4,
                            "the store was last in sync 86400 s ago, but the changelog retains deletions only for"
                                    + " 86400 s (delete.retention.ms)"));
            assertThat(content(stores)).isEqualTo(Map.of("b", "1", "kept", "1"));
        }
    }

    @Test
    void anInterruptedRestoreDoesNotMakeTheStoreYounger() {
        try (StateStores stores = open()) {
            put(stores, "gone", "1");
            stores.commit(Map.of("s", log.end()), 1000);
        }
        IntStream.range(0, 20).forEach(i -> log.add("a", "" + i));
        long tombstone = log.end();
        log.add("gone", null);
        log.add("b", "1");
        RestoreProgress interrupting = new RestoreProgress() {
            @Override
            public boolean isAwaitingWrite() {
                return true;
            }

            @Override
            public void onRestored(long nextOffset, long recordsSoFar) {
                assertThat(nextOffset).isLessThan(tombstone);
                throw new CancellationException();
            }
        };
        try (StateStores stores = open()) {
            assertThatThrownBy(() -> ChangelogRestore.run(stores, "s", log, DAY_MS, interrupting))
                    .isInstanceOf(CancellationException.class);
        }
        log.compact(0, (int) tombstone);

        try (StateStores stores = open()) {
            restore(stores, 1000 + DAY_MS);
            assertThat(content(stores)).containsOnlyKeys("a", "b");
        }
    }

    @Test
    void unchangedStoreStaysInSync() {
        try (StateStores stores = open()) {
            put(stores, "a", "1");
            stores.commit(Map.of("s", log.end()), 1000);
            stores.write(5 * DAY_MS);
        }
        log.add("b", "1");
        try (StateStores stores = open()) {
            assertThat(stores.inSyncMs("s")).isEqualTo(5 * DAY_MS);
            assertThat(restore(stores, 5 * DAY_MS + 1).plan()).isEqualTo(new RestorePlan.Tail(1, 2));
        }
    }

    /** A changelog in a list. Compacted records have no key. */
    private static final class Changelog implements ChangelogReader {
        private final List<@Nullable String[]> records = new ArrayList<>();
        private long beginning;

        void add(String key, @Nullable String value) {
            records.add(new @Nullable String[] {key, value});
        }

        long end() {
            return records.size();
        }

        void cutAt(int end) {
            records.subList(end, records.size()).clear();
        }

        void beginAt(long offset) {
            beginning = offset;
        }

        void compact(int... offsets) {
            for (int offset : offsets) {
                records.set(offset, new @Nullable String[] {null, null});
            }
        }

        @Override
        public long beginningOffset() {
            return beginning;
        }

        @Override
        public long endOffset() {
            return records.size();
        }

        @Override
        public long deleteRetentionMs() {
            return DAY_MS;
        }

        @Override
        public long read(long fromOffset, RecordReceiver sink) {
            String[] record = records.get((int) fromOffset);
            if (record[0] != null) {
                byte[] key = bytes(record[0]);
                byte[] value = record[1] == null ? new byte[0] : bytes(record[1]);
                sink.accept(0, key, 0, key.length, value, 0, record[1] == null ? -1 : value.length);
            }
            return fromOffset + 1;
        }

        @Override
        public void close() {}
    }
}
