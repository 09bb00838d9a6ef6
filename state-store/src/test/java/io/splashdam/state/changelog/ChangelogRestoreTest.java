package io.splashdam.state.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.state.store.StateStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangelogRestoreTest {
    private static final byte[] KEY = {1};

    private final FakeLog log = new FakeLog();
    private final StateStores stores =
            new StateStores(List.of(new StoreSpec("s", ValueLayout.TIMESTAMPED, true)), new MemoryBackend(1), 1 << 20);

    @Test
    void aNewStoreIsReplayedFromTheBeginning() {
        log.add(7, new byte[] {5});
        log.add(8, new byte[] {6});
        ChangelogRestore.Outcome outcome = ChangelogRestore.run(stores, "s", log);
        assertThat(outcome.records()).isEqualTo(2);
        assertThat(stores.position("s")).isEqualTo(2);
        assertThat(stores.store("s").get(KEY)).containsExactly(0, 0, 0, 0, 0, 0, 0, 8, 6);
    }

    @Test
    void onlyTheTailIsReplayed() {
        log.add(7, new byte[] {5});
        ChangelogRestore.run(stores, "s", log);
        log.add(9, null);
        ChangelogRestore.Outcome outcome = ChangelogRestore.run(stores, "s", log);
        assertThat(outcome).isEqualTo(new ChangelogRestore.Outcome(new RestorePlan.Tail(1, 2), 1));
        assertThat(stores.store("s").get(KEY)).isNull();
    }

    @Test
    void aStoreAheadOfItsLogIsEmptiedFirst() {
        stores.store("s").put(new byte[] {9}, new byte[9]);
        stores.commit(Map.of("s", 100L));
        stores.write();
        log.add(7, new byte[] {5});
        assertThat(ChangelogRestore.run(stores, "s", log).plan()).isInstanceOf(RestorePlan.Full.class);
        assertThat(stores.store("s").get(new byte[] {9})).isNull();
        assertThat(stores.store("s").get(KEY)).hasSize(9);
    }

    @Test
    void aPositionBeforeTheLogBeginsIsNotTrusted() {
        assertThat(RestorePlan.of(3, 4, 10)).isInstanceOf(RestorePlan.Full.class);
        assertThat(RestorePlan.of(4, 4, 10)).isEqualTo(new RestorePlan.Tail(4, 10));
        assertThat(RestorePlan.of(10, 4, 10)).isEqualTo(new RestorePlan.Complete(10));
        assertThat(RestorePlan.of(StateBackend.NO_POSITION, 0, 0)).isInstanceOf(RestorePlan.Full.class);
    }

    /** The store missed a deletion, so it must not keep the value that it had restored before. */
    @Test
    void aStoreIsFilledAnewWhenTheLogLosesWhatWasToBeRead() {
        log.add(7, new byte[] {5});
        log.add(8, null);
        log.add(9, new byte[] {9}, new byte[] {6});
        log.cutAfterFirstRead = 2;
        ChangelogRestore.Outcome outcome = ChangelogRestore.run(stores, "s", log);
        assertThat(outcome.plan())
                .isInstanceOfSatisfying(
                        RestorePlan.Full.class, full -> assertThat(full.from()).isEqualTo(2));
        assertThat(stores.store("s").get(KEY)).isNull();
        assertThat(stores.store("s").get(new byte[] {9})).hasSize(9);
        assertThat(stores.position("s")).isEqualTo(3);
    }

    /** The keys in the changelog are those of Kafka Streams, without the segment, which the store adds. */
    @Test
    void windowsComeBackIntoTheirSegments() {
        StoreSpec spec = new StoreSpec("s", ValueLayout.PLAIN, true, StoreShape.window(120_000, false));
        StateStores windowed = new StateStores(List.of(spec), new MemoryBackend(1), 1 << 20);
        byte[] key = ByteBuffer.allocate(13).put((byte) 1).putLong(90_000).array();
        log.add(7, key, new byte[] {5});
        log.add(8, ByteBuffer.allocate(13).put((byte) 1).putLong(95_000).array(), new byte[] {6});
        log.add(9, key, null);
        ChangelogRestore.run(windowed, "s", log);
        RawWindowStore windows = new RawWindowStore(windowed.store("s"));
        assertThat(windows.fetch(KEY, 95_000)).containsExactly(6);
        assertThat(windows.fetch(KEY, 90_000)).isNull();
        assertThat(windows.streamTimeMs()).isEqualTo(60_000);
    }

    /** Few keys need two writes, and many fill the buffer more often. Each write must match its position. */
    @ParameterizedTest
    @CsvSource({"50, false, 2, 2", "5000, false, 3, 10", "5, true, 12000, 12001"})
    void eachWriteHasTheLastValueOfEachKey(int keys, boolean isAwaitingWrite, int minWrites, int maxWrites) {
        var backend = new MemoryBackend(1);
        var restored = new StateStores(List.of(new StoreSpec("s", ValueLayout.PLAIN, true)), backend, 1 << 17);
        var random = new Random(keys);
        for (int i = 0; i < 12_000; i++) {
            byte[] value =
                    ByteBuffer.allocate(4 + random.nextInt(800)).putInt(i).array();
            log.add(i, ByteBuffer.allocate(4).putInt(random.nextInt(keys)).array(), i % 7 == 0 ? null : value);
        }
        var progress = new RestoreProgress() {
            final Map<byte[], byte[]> expected = new TreeMap<>(Arrays::compare);
            int offset;
            int writes;

            @Override
            public boolean isAwaitingWrite() {
                return isAwaitingWrite;
            }

            @Override
            public void onRestored(long nextOffset, long recordsSoFar) {
                writes++;
                for (; offset < restored.position("s"); offset++) {
                    expected.put(log.keys.get(offset), log.values.get(offset));
                }
                expected.forEach(
                        (key, value) -> assertThat(backend.get(0, key, 0, 4)).isEqualTo(value));
            }
        };

        ChangelogRestore.run(restored, "s", log, StateBackend.NO_TIME, progress);

        assertThat(progress.offset).isEqualTo(12_000);
        assertThat(progress.writes).isBetween(minWrites, maxWrites);
    }

    /** A changelog in a list. Each read returns one record. */
    private static final class FakeLog implements ChangelogReader {
        private final List<Long> timestamps = new ArrayList<>();
        private final List<byte[]> keys = new ArrayList<>();
        private final List<byte[]> values = new ArrayList<>();
        private int beginning;
        private int cutAfterFirstRead;

        void add(long timestampMs, byte[] value) {
            add(timestampMs, KEY, value);
        }

        void add(long timestampMs, byte[] key, byte[] value) {
            keys.add(key);
            timestamps.add(timestampMs);
            values.add(value);
        }

        @Override
        public long beginningOffset() {
            return beginning;
        }

        @Override
        public long endOffset() {
            return values.size();
        }

        @Override
        public long read(long fromOffset, RecordReceiver sink) {
            if (fromOffset < beginning) {
                return DELETED;
            }
            beginning = Math.max(beginning, cutAfterFirstRead);
            byte[] value = values.get((int) fromOffset);
            byte[] bytes = value == null ? new byte[0] : value;
            byte[] key = keys.get((int) fromOffset);
            sink.accept(
                    timestamps.get((int) fromOffset), key, 0, key.length, bytes, 0, value == null ? -1 : bytes.length);
            return fromOffset + 1;
        }

        @Override
        public void close() {}
    }
}
