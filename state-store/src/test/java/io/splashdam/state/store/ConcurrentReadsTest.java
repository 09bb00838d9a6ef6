package io.splashdam.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.rocksdb.RocksBackend;
import io.splashdam.state.rocksdb.RocksMemory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other threads query stores while their owner changes, commits, writes, trims and closes them. */
@Timeout(120)
class ConcurrentReadsTest {
    private static final int KEYS = 50;
    private static final int MIN_ROUNDS = 200;
    private static final int MIN_QUERIES = 500;
    private static final int ROUNDS_PER_COMMIT = 3;
    private static final long RETENTION_MS = 40;

    /** With short segments, the expired windows are deleted before they fill a page. */
    private static final StoreShape WINDOWS = new StoreShape(StoreShape.Kind.WINDOW, RETENTION_MS, 10, false);

    private static final List<StoreSpec> SPECS = List.of(
            new StoreSpec("counts", ValueLayout.PLAIN, false),
            new StoreSpec("versions", ValueLayout.PLAIN, false, StoreShape.versioned(RETENTION_MS, 10)),
            new StoreSpec("windows", ValueLayout.PLAIN, false, WINDOWS));

    private StateStores stores;
    private volatile int committedRound;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valuesAreWholeAndNeverGoBack(boolean isOnDisk, @TempDir Path directory) {
        StateBackend backend = isOnDisk
                ? RocksBackend.open(directory, SPECS, RocksMemory.shared(RocksMemory.DEFAULT_BYTES))
                : new MemoryBackend(SPECS.size());
        stores = new StateStores(SPECS, backend, 60_000);
        stores.store("counts").allowCommittedReads();
        write(0);
        stores.commit(Map.of());
        int[] counts = new int[KEYS];
        List<Reader> readers = List.of(
                new Reader(query -> checkCounts(query % KEYS, counts)),
                new Reader(this::checkCommittedCount),
                new Reader(query -> checkVersionsAndWindows()));

        for (int round = 1; round < MIN_ROUNDS || !readers.stream().allMatch(Reader::hasEnough); round++) {
            write(round);
            if (round % ROUNDS_PER_COMMIT == 0) {
                stores.onCommitBegun();
                committedRound = round;
                stores.commit(Map.of());
            }
        }
        stores.close();

        readers.forEach(reader -> reader.end.join());
    }

    private void write(int round) {
        for (int key = 0; key < KEYS; key++) {
            stores.store("counts").put(key(key), value(round));
        }
        new VersionedStore(stores.store("versions")).put(key(0), round, value(round));
        new RawWindowStore(stores.store("windows")).put(key(0), round, value(round));
    }

    private void checkCounts(int key, int[] seen) {
        int round = round(read("counts", store -> store.get(key(key))));
        assertThat(round).isGreaterThanOrEqualTo(seen[key]);
        seen[key] = round;
        for (StorePage.Entry entry : page("counts")) {
            assertThat(round(entry.value())).isGreaterThanOrEqualTo(seen[entry.key()[0]]);
            seen[entry.key()[0]] = round(entry.value());
        }
    }

    private void checkCommittedCount(int query) {
        int round = round(read("counts", store -> store.readCommitted(committed -> committed.get(key(query % KEYS)))));
        assertThat(round).isLessThanOrEqualTo(committedRound);
        assertThat(round % ROUNDS_PER_COMMIT).isZero();
    }

    private void checkVersionsAndWindows() {
        List<VersionedStore.Version> versions =
                read("versions", store -> new VersionedStore(store).versions(key(0), 0, Long.MAX_VALUE));
        assertThat(versions).isNotEmpty();
        for (int i = 0; i < versions.size(); i++) {
            assertThat(round(versions.get(i).value())).isEqualTo(versions.get(0).validFromMs() + i);
        }
        List<StorePage.Entry> windows = page("windows");
        assertThat(windows).isNotEmpty();
        for (int i = 0; i < windows.size(); i++) {
            assertThat(round(windows.get(i).value())).isEqualTo(windows.get(0).startMs() + i);
        }
    }

    private List<StorePage.Entry> page(String name) {
        return read(name, store -> StorePage.read(store, StorePage.Query.ALL, null))
                .entries();
    }

    private <R> R read(String name, Function<RawStore, R> query) {
        return stores.store(name).read(query, CancellationException::new);
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) number};
    }

    /** Returns a value that repeats the round. Its length changes from time to time, so that it is moved. */
    private static byte[] value(int round) {
        ByteBuffer value = ByteBuffer.allocate(Integer.BYTES * (1 + round / 2 % 100));
        while (value.hasRemaining()) {
            value.putInt(round);
        }
        return value.array();
    }

    private static int round(byte[] value) {
        int round = ByteBuffer.wrap(value).getInt();
        assertThat(value).isEqualTo(value(round));
        return round;
    }

    /** Repeats a query on a thread of its own until the stores are closed. */
    private static final class Reader {
        final AtomicInteger queries = new AtomicInteger();
        final CompletableFuture<Void> end;

        Reader(IntConsumer query) {
            end = CompletableFuture.runAsync(() -> repeat(query), task -> new Thread(task).start());
        }

        private void repeat(IntConsumer query) {
            try {
                while (true) {
                    query.accept(queries.getAndIncrement());
                }
            } catch (CancellationException closed) {
                assertThat(queries).hasValueGreaterThanOrEqualTo(MIN_QUERIES);
            }
        }

        boolean hasEnough() {
            return end.isDone() || queries.get() >= MIN_QUERIES;
        }
    }
}
