package io.splashdam.broker.producer;

import io.splashdam.perf.jmh.SteadyState;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/** Looks up each producer of a partition. The figures are per lookup. */
@OperationsPerInvocation(ProducerTableBenchmark.PRODUCERS)
public class ProducerTableBenchmark extends SteadyState {
    static final int PRODUCERS = 100;

    private final long[] ids =
            new SplittableRandom(1).longs(PRODUCERS, 0, 1_000_000).toArray();
    private final ProducerTable table = new ProducerTable();
    private final Map<Long, ProducerEntry> map = new HashMap<>();

    @Setup
    public void fill() {
        for (long id : ids) {
            table.put(new ProducerEntry(id));
            map.put(id, new ProducerEntry(id));
        }
    }

    @Benchmark
    public long primitiveKeys() {
        long sum = 0;
        for (long id : ids) {
            sum += table.get(id).epoch;
        }
        return sum;
    }

    @Benchmark
    public long plainHashMap() {
        long sum = 0;
        for (long id : ids) {
            sum += map.get(id).epoch;
        }
        return sum;
    }
}
