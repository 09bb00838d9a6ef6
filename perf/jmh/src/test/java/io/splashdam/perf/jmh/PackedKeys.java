package io.splashdam.perf.jmh;

import java.util.Arrays;
import java.util.SplittableRandom;

/** Holds keys of 3 to 14 bytes one after another in an array, as a batch of records does. */
public record PackedKeys(byte[] bytes, int[] starts, int[] lengths) {
    /** So many that a processor cannot learn the sequence of their lengths. */
    public static final int COUNT = 1 << 16;

    /** Generates the same keys at each call. */
    public static PackedKeys generate() {
        int[] lengths = new SplittableRandom(1).ints(COUNT, 3, 15).toArray();
        int[] starts = new int[COUNT];
        Arrays.setAll(starts, i -> i == 0 ? 0 : starts[i - 1] + lengths[i - 1]);
        return new PackedKeys(SampleText.ofBytes(starts[COUNT - 1] + lengths[COUNT - 1]), starts, lengths);
    }
}
