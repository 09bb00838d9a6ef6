package io.splashdam.state.store;

import io.splashdam.perf.jmh.SampleText;
import io.splashdam.perf.jmh.ScratchDirectory;
import io.splashdam.perf.jmh.SteadyState;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.index.SlotList;
import io.splashdam.state.rocksdb.RocksBackend;
import io.splashdam.state.rocksdb.RocksMemory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/** Reads windows from RocksDB. There are 1,000 keys with one window each in each of 50 seconds. */
public class WindowStoreBenchmark extends SteadyState {
    private static final int KEYS = 1_000;
    private static final int WINDOWS = 50;
    private static final long WINDOW_MS = 1_000;
    private static final long RETENTION_MS = 600_000;
    private static final List<StoreSpec> SPECS = List.of(
            new StoreSpec("plain", ValueLayout.PLAIN, false, StoreShape.window(RETENTION_MS, false)),
            new StoreSpec("indexed", ValueLayout.PLAIN, false, StoreShape.window(RETENTION_MS, false)),
            new StoreSpec("by-start", ValueLayout.PLAIN, false, StoreShape.windowByStart(RETENTION_MS, WINDOW_MS)));

    private final byte[][] keys =
            IntStream.range(0, KEYS).mapToObj(SampleText::key).toArray(byte[][]::new);
    private final SplittableRandom random = new SplittableRandom(1);
    private final SlotList found = new SlotList();
    private ScratchDirectory directory;
    private StateStores stores;
    private RawWindowStore plain;
    private RawWindowStore indexed;
    private RawWindowStore byStart;

    @Setup
    public void fill() throws IOException {
        directory = ScratchDirectory.create();
        var backend =
                RocksBackend.open(directory.path().resolve("db"), SPECS, RocksMemory.shared(RocksMemory.DEFAULT_BYTES));
        stores = new StateStores(SPECS, backend, 256 << 20);
        plain = new RawWindowStore(stores.store("plain"));
        indexed = new RawWindowStore(stores.store("indexed"));
        byStart = new RawWindowStore(stores.store("by-start"));
        indexed.keepIndex(2 * WINDOW_MS);
        for (int window = 0; window < WINDOWS; window++) {
            for (RawWindowStore store : List.of(plain, indexed, byStart)) {
                for (byte[] key : keys) {
                    store.put(key, window * WINDOW_MS, new byte[Long.BYTES]);
                }
            }
        }
        stores.commit(Map.of());
        stores.write();
        stores.flush();
    }

    @Benchmark
    public int findWithIndex() {
        return findTwoWindows(indexed);
    }

    @Benchmark
    public int plainFindWithCursor() {
        return findTwoWindows(plain);
    }

    private int findTwoWindows(RawWindowStore store) {
        byte[] key = keys[random.nextInt(KEYS)];
        long fromMs = random.nextInt(WINDOWS - 1) * WINDOW_MS;
        found.clear();
        store.find(key, 0, key.length, fromMs, fromMs + WINDOW_MS, found);
        return checked(found.count(), 2);
    }

    @Benchmark
    @OperationsPerInvocation(KEYS)
    public int closeSortedByStart() {
        return readOneWindowOfAllKeys(byStart);
    }

    @Benchmark
    @OperationsPerInvocation(KEYS)
    public int plainCloseSortedByKey() {
        return readOneWindowOfAllKeys(plain);
    }

    private int readOneWindowOfAllKeys(RawWindowStore store) {
        long startMs = random.nextInt(WINDOWS) * WINDOW_MS;
        int count = 0;
        try (WindowCursor cursor = store.fetchAll(startMs, startMs)) {
            while (cursor.next()) {
                count++;
            }
        }
        return checked(count, KEYS);
    }

    private static int checked(int count, int expected) {
        if (count != expected) {
            throw new IllegalStateException("Expected " + expected + " windows, but found " + count);
        }
        return count;
    }

    @TearDown
    public void close() throws IOException {
        stores.close();
        directory.close();
    }
}
