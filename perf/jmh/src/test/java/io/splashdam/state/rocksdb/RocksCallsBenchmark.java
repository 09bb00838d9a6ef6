package io.splashdam.state.rocksdb;

import io.splashdam.perf.jmh.SampleText;
import io.splashdam.perf.jmh.ScratchDirectory;
import io.splashdam.perf.jmh.SteadyState;
import io.splashdam.state.StateWrite;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Compares one native call for many entries with one for each. The figures are per entry. */
@OperationsPerInvocation(RocksCallsBenchmark.ENTRIES)
public class RocksCallsBenchmark extends SteadyState {
    static final int ENTRIES = 256;

    private static final int STORED_KEYS = 100_000;
    private static final List<StoreSpec> SPECS = List.of(new StoreSpec("counts", ValueLayout.PLAIN, false));

    private final byte[][] stored =
            IntStream.range(0, STORED_KEYS).mapToObj(SampleText::key).toArray(byte[][]::new);
    private final byte[] value = SampleText.ofBytes(16);
    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[][] keys = new byte[ENTRIES][];
    private final byte[][] values = new byte[ENTRIES][];
    private final BatchEncoder encoder = new BatchEncoder();
    private ScratchDirectory directory;
    private RocksBackend backend;

    @Setup
    public void fill() throws IOException {
        directory = ScratchDirectory.create();
        backend =
                RocksBackend.open(directory.path().resolve("db"), SPECS, RocksMemory.shared(RocksMemory.DEFAULT_BYTES));
        StateWrite write = backend.write();
        for (byte[] key : stored) {
            write.put(0, key, 0, key.length, value, 0, value.length);
        }
        write.apply();
        backend.flush();
    }

    @Benchmark
    public int batchEncodedOnHeap() {
        encoder.clear();
        for (int i = 0; i < ENTRIES; i++) {
            encoder.put(0, stored[i], 0, stored[i].length, value, 0, value.length);
        }
        try (var batch = new WriteBatch(encoder.encoded())) {
            return batch.count();
        }
    }

    @Benchmark
    public int plainBatchPuts() throws RocksDBException {
        try (var batch = new WriteBatch()) {
            for (int i = 0; i < ENTRIES; i++) {
                batch.put(stored[i], value);
            }
            return batch.count();
        }
    }

    @Benchmark
    public byte[][] multiGet() {
        Arrays.setAll(keys, i -> stored[random.nextInt(STORED_KEYS)]);
        backend.multiGet(0, keys, values, ENTRIES);
        return values;
    }

    @Benchmark
    public byte[][] plainGets() {
        Arrays.setAll(keys, i -> stored[random.nextInt(STORED_KEYS)]);
        Arrays.setAll(values, i -> backend.get(0, keys[i], 0, keys[i].length));
        return values;
    }

    @TearDown
    public void close() throws IOException {
        backend.close();
        directory.close();
    }
}
