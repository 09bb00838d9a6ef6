package io.splashdam.broker.compaction;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Calculates SipHash-2-4 with 128 bits of output. A producer that does not know the secret cannot construct two keys with the same hash, of which
 * compaction would keep only one. Owned by one thread.
 */
public final class SipHash {
    private final long firstSecret;
    private final long secondSecret;
    private long v0;
    private long v1;
    private long v2;
    private long v3;

    /** Creates a function with a secret of 128 bits. */
    public SipHash(long firstSecret, long secondSecret) {
        this.firstSecret = firstSecret;
        this.secondSecret = secondSecret;
    }

    /** Writes the two halves of the hash of some bytes into an array. */
    void hash(ByteBuffer bytes, int at, int length, long[] into, int index) {
        v0 = firstSecret ^ 0x736f6d6570736575L;
        v1 = secondSecret ^ 0x646f72616e646f6dL ^ 0xee;
        v2 = firstSecret ^ 0x6c7967656e657261L;
        v3 = secondSecret ^ 0x7465646279746573L;
        int next = at;
        for (; next + Long.BYTES <= at + length; next += Long.BYTES) {
            long word = bytes.getLong(next);
            add(bytes.order() == ByteOrder.LITTLE_ENDIAN ? word : Long.reverseBytes(word));
        }
        long last = (long) length << 56;
        for (int shift = 0; next < at + length; shift += Byte.SIZE) {
            last |= (bytes.get(next++) & 0xFFL) << shift;
        }
        add(last);
        v2 ^= 0xee;
        into[index] = finish();
        v1 ^= 0xdd;
        into[index + 1] = finish();
    }

    private void add(long word) {
        v3 ^= word;
        mix(2);
        v0 ^= word;
    }

    private long finish() {
        mix(4);
        return v0 ^ v1 ^ v2 ^ v3;
    }

    private void mix(int rounds) {
        for (int round = 0; round < rounds; round++) {
            v0 += v1;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v0 = Long.rotateLeft(v0, 32);
            v2 += v3;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 += v3;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 += v1;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v2 = Long.rotateLeft(v2, 32);
        }
    }
}
