package io.splashdam.streams.engine.task;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Assigns keys to partitions like Kafka's default partitioner: the murmur2 hash of the bytes, made positive, modulo the
 * number of partitions.
 */
public final class PartitionHash {
    /**
     * Begins the type tag of a key, in ISO 8859-1 (docs/internals/design/serialization.md). It is too long to occur by
     * chance.
     */
    public static final String KEY_TAG = "\377key of ";

    private static final int SEED = 0x9747b28c;
    private static final int M = 0x5bd1e995;
    private static final int R = 24;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private PartitionHash() {}

    /** Returns the partition of a key, from 0 to {@code partitions - 1}. */
    public static int partition(byte[] key, int at, int length, int partitions) {
        if (partitions == 1) {
            return 0;
        }
        int skipped = tagBytes(key, at, length);
        return (murmur2(key, at + skipped, length - skipped) & 0x7fffffff) % partitions;
    }

    /** Returns the size of a key's type tag, or 0. It is not hashed, so the key meets equal keys that have no tag. */
    public static int tagBytes(byte[] key, int at, int length) {
        for (int i = 0; i < length && (i >= KEY_TAG.length() || key[at + i] == (byte) KEY_TAG.charAt(i)); i++) {
            if (key[at + i] == ':') {
                return i + 1;
            }
        }
        return 0;
    }

    static int murmur2(byte[] bytes, int at, int length) {
        int hash = SEED ^ length;
        int i = at;
        int end = at + length;
        for (; i + 4 <= end; i += 4) {
            int k = (int) INT.get(bytes, i);
            k *= M;
            k ^= k >>> R;
            hash = hash * M ^ k * M;
        }
        hash = tail(hash, bytes, i, end - i);
        hash ^= hash >>> 13;
        hash *= M;
        return hash ^ hash >>> 15;
    }

    private static int tail(int hash, byte[] bytes, int at, int length) {
        int last = 0;
        if (at <= bytes.length - Integer.BYTES) {
            // The processor cannot predict the end of a loop here (PartitionHashBenchmark).
            last = (int) INT.get(bytes, at) & (1 << 8 * length) - 1;
        } else {
            for (int i = 0; i < length; i++) {
                last |= (bytes[at + i] & 0xff) << 8 * i;
            }
        }
        // The factor is 1 if there are no bytes, and M otherwise.
        return (hash ^ last) * (1 + (M - 1 & -length >> 31));
    }
}
