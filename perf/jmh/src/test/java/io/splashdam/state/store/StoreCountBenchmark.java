package io.splashdam.state.store;

import io.splashdam.perf.jmh.SteadyState;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Increments the counters of a batch of random keys, all of which are on the heap. The keys lie in one array, as in a
 * batch of records. The figures are per record.
 */
@OperationsPerInvocation(StoreCountBenchmark.ROWS)
public class StoreCountBenchmark extends SteadyState {
    static final int ROWS = 512;

    private static final int KEY_BYTES = Long.BYTES;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final List<StoreSpec> SPECS = List.of(new StoreSpec("counts", ValueLayout.PLAIN, false));

    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[] batch = new byte[ROWS * KEY_BYTES];
    private final byte[] value = new byte[Long.BYTES];
    private final int[] slots = new int[ROWS];
    private final int[] starts =
            IntStream.range(0, ROWS).map(row -> row * KEY_BYTES).toArray();
    private final int[] lengths = IntStream.range(0, ROWS).map(row -> KEY_BYTES).toArray();
    private final Map<ByteBuffer, Long> map = new HashMap<>();
    private RawStore store;

    @Param({"1000000"})
    public int keys;

    @Setup
    public void fill() {
        store = new StateStores(SPECS, new MemoryBackend(SPECS.size()), Long.MAX_VALUE).store("counts");
        for (int number = 0; number < keys; number++) {
            byte[] key = new byte[KEY_BYTES];
            LONG.set(key, 0, keyOf(number));
            store.put(key, new byte[Long.BYTES]);
            map.put(ByteBuffer.wrap(key), 0L);
        }
        store.load();
    }

    /** Spreads the bits, because the hash code of a buffer is the same for many small numbers. */
    private static long keyOf(int number) {
        return number * 0x9E3779B97F4A7C15L;
    }

    private void nextBatch() {
        for (int row = 0; row < ROWS; row++) {
            LONG.set(batch, row * KEY_BYTES, keyOf(random.nextInt(keys)));
        }
    }

    @Benchmark
    public void inPlaceWithReadAhead() {
        nextBatch();
        store.readAhead(batch, starts, lengths, 0, ROWS);
        incrementSlots();
    }

    @Benchmark
    public void inPlace() {
        nextBatch();
        incrementSlots();
    }

    private void incrementSlots() {
        for (int row = 0; row < ROWS; row++) {
            slots[row] = store.slot(batch, row * KEY_BYTES, KEY_BYTES);
        }
        store.load();
        for (int slot : slots) {
            LONG.set(value, 0, (long) LONG.get(store.arena(), store.valueAt(slot)) + 1);
            store.put(slot, value, 0, value.length);
        }
    }

    @Benchmark
    public void plainGetAndPut() {
        nextBatch();
        for (int row = 0; row < ROWS; row++) {
            byte[] key = Arrays.copyOfRange(batch, row * KEY_BYTES, (row + 1) * KEY_BYTES);
            byte[] count = store.get(key);
            LONG.set(count, 0, (long) LONG.get(count, 0) + 1);
            store.put(key, count);
        }
    }

    @Benchmark
    public void plainHashMap() {
        nextBatch();
        for (int row = 0; row < ROWS; row++) {
            map.merge(ByteBuffer.wrap(batch, row * KEY_BYTES, KEY_BYTES), 1L, Long::sum);
        }
    }
}
