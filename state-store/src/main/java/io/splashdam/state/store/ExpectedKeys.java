package io.splashdam.state.store;

import io.splashdam.state.ByteSink;
import java.util.Arrays;

/** Collects the stored keys that are likely to be used next. Reusable. Owned by the task's thread. */
final class ExpectedKeys {
    private final ByteSink bytes = new ByteSink(0);
    private int[] at = {};
    private int[] lengths = {};
    private int count;

    void add(byte[] key, int length) {
        if (count == at.length) {
            at = Arrays.copyOf(at, 2 * count + 1);
            lengths = Arrays.copyOf(lengths, at.length);
        }
        at[count] = bytes.size();
        lengths[count++] = length;
        bytes.write(key, 0, length);
    }

    /** Passes the keys to {@link RawStore#readAhead}, and forgets them. */
    void readAhead(RawStore store) {
        store.readAhead(bytes.array(), at, lengths, 0, count);
        bytes.clear();
        count = 0;
    }
}
