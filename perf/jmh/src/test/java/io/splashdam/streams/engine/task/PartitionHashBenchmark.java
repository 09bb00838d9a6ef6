package io.splashdam.streams.engine.task;

import io.splashdam.perf.jmh.PackedKeys;
import io.splashdam.perf.jmh.SteadyState;
import java.util.Arrays;
import org.apache.kafka.common.utils.Utils;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/** Hashes short keys of different lengths. Kafka's function gets an array for each key. The figures are per key. */
@OperationsPerInvocation(PackedKeys.COUNT)
public class PartitionHashBenchmark extends SteadyState {
    private final PackedKeys keys = PackedKeys.generate();
    private final byte[][] arrays = new byte[PackedKeys.COUNT][];

    @Setup
    public void split() {
        Arrays.setAll(
                arrays, i -> Arrays.copyOfRange(keys.bytes(), keys.starts()[i], keys.starts()[i] + keys.lengths()[i]));
    }

    @Benchmark
    public int maskedTail() {
        int sum = 0;
        for (int i = 0; i < PackedKeys.COUNT; i++) {
            sum += PartitionHash.murmur2(keys.bytes(), keys.starts()[i], keys.lengths()[i]);
        }
        return sum;
    }

    @Benchmark
    public int plainKafka() {
        int sum = 0;
        for (byte[] key : arrays) {
            sum += Utils.murmur2(key);
        }
        return sum;
    }
}
