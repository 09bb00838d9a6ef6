package io.splashdam.broker.log.segment;

import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;

/**
 * Computes the digests that protect what the checksum of a batch does not: its base offset, length and leader epoch,
 * and its place in the log (docs/internals/design/damage.md). The digest at a position of a segment covers the headers
 * of all batches before it.
 */
public final class Digests {
    /** The digest of nothing. In the description of a segment that has batches, it stands for an unknown digest. */
    public static final int NONE = 0;

    private static final long ODD_MULTIPLIER = 0x9e3779b97f4a7c15L;

    private Digests() {}

    /** Returns the digest after a batch. Only its header is read. */
    public static int add(int digest, BatchView batch) {
        ByteBuffer bytes = batch.buffer();
        int last = batch.position() + BatchView.HEADER_BYTES - Long.BYTES;
        long state = digest;
        for (int at = batch.position(); at < last; at += Long.BYTES) {
            state = mix(state ^ bytes.getLong(at));
        }
        return (int) mix(mix(state ^ bytes.getLong(last)));
    }

    /** Returns the digest after some numbers. */
    static int add(int digest, long... values) {
        long state = digest;
        for (long value : values) {
            state = mix(state ^ value);
        }
        return (int) mix(state);
    }

    private static long mix(long value) {
        long product = (value + 1) * ODD_MULTIPLIER;
        return product ^ product >>> 32;
    }
}
