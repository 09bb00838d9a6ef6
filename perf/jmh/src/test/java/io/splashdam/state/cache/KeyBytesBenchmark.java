package io.splashdam.state.cache;

import io.splashdam.perf.jmh.PackedKeys;
import io.splashdam.perf.jmh.SteadyState;
import java.util.Arrays;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;

/** Compares short keys of different lengths with equal ones, as a successful lookup does. The figures are per key. */
@OperationsPerInvocation(PackedKeys.COUNT)
public class KeyBytesBenchmark extends SteadyState {
    private final PackedKeys keys = PackedKeys.generate();
    private final byte[] copy = keys.bytes().clone();

    @Benchmark
    public int maskedWords() {
        int equal = 0;
        for (int i = 0; i < PackedKeys.COUNT; i++) {
            int at = keys.starts()[i];
            equal += KeyBytes.areEqual(keys.bytes(), at, copy, at, keys.lengths()[i]) ? 1 : 0;
        }
        return equal;
    }

    @Benchmark
    public int plainArraysEquals() {
        int equal = 0;
        for (int i = 0; i < PackedKeys.COUNT; i++) {
            int at = keys.starts()[i];
            int end = at + keys.lengths()[i];
            equal += Arrays.equals(keys.bytes(), at, end, copy, at, end) ? 1 : 0;
        }
        return equal;
    }
}
