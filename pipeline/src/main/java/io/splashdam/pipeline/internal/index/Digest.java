package io.splashdam.pipeline.internal.index;

/** Stands for an id, a key or a line. A {@link Digester} returns the first 128 bits of its SHA-256. */
public record Digest(long high, long low) {
    /** Returns the digest for the nth thing with a hash. Different arguments give different digests. */
    public static Digest of(long hash, long n) {
        return new Digest(mix(hash + n), n << 1);
    }

    /** Spreads each bit over all others, and can be inverted. It is the last step of SplitMix64. */
    public static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
