package io.splashdam.pipeline.internal.index;

/** Stands for an id, a key or a line. A {@link Digester} returns the first 128 bits of its SHA-256. */
public record Digest(long high, long low) {
    public static final int MAX_SHORT_BYTES = 15;

    /** Returns the digest for the nth thing with a hash. Different arguments give different digests. */
    public static Digest of(long hash, long n) {
        return new Digest(mix(hash + n), n << 1);
    }

    /** Returns a digest for at most {@link #MAX_SHORT_BYTES} bytes. It is faster than SHA-256, and no other such bytes have it. */
    public static Digest ofShort(byte[] bytes) {
        long first = 0;
        long second = bytes.length;
        for (int i = 0; i < bytes.length; i++) {
            if (i < Long.BYTES) {
                first = first << Byte.SIZE | (bytes[i] & 0xff);
            } else {
                second = second << Byte.SIZE | (bytes[i] & 0xff);
            }
        }
        // A table ignores the last bit. The first one keeps these digests apart from those of numbers.
        return new Digest(mix(first + mix(second)), (second << 1) | Long.MIN_VALUE);
    }

    /** Spreads each bit over all others, and can be inverted. It is the last step of SplitMix64. */
    public static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
