package io.splashdam.state.index;

import io.splashdam.state.cache.KeyBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Says which keys are certainly not in the segments of a store, with a few bytes of heap for each key (ADR 199). Each segment
 * has a list of Bloom filters, and gets a larger one when the last is full. All bits of a key are in one word of a filter.
 *
 * <p>At its size limit, it only becomes less selective. Owned by the task's thread.
 */
public final class KeyFilter {
    private static final int FIRST_WORDS = 512;
    private static final int GROWTH = 4;
    private static final int MAX_WORDS = 1 << 27;

    /** With these numbers, a full filter matches about 0.3 % of other keys. */
    private static final int KEYS_PER_WORD = 3;

    private static final int BITS_PER_KEY = 6;

    private final NavigableMap<Long, Segment> segments = new TreeMap<>();
    private final long maxBytes;
    private long bytes;

    private static final class Segment {
        final List<long[]> filters = new ArrayList<>();
        long[] last = {};
        long keysInLast;
    }

    public KeyFilter(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Notes that a segment contains a key. */
    public void add(long number, byte[] key, int at, int length) {
        Segment segment = segments.computeIfAbsent(number, any -> new Segment());
        if (segment.keysInLast >= (long) segment.last.length * KEYS_PER_WORD) {
            grow(segment);
        }
        int hash = KeyBytes.hash(key, at, length);
        segment.last[hash & (segment.last.length - 1)] |= bits(hash);
        segment.keysInLast++;
    }

    private void grow(Segment segment) {
        int words = Math.max(FIRST_WORDS, Math.min(MAX_WORDS, GROWTH * segment.last.length));
        long freeWords = (maxBytes - bytes) / Long.BYTES;
        if (segment.filters.isEmpty() || freeWords >= Math.max(FIRST_WORDS, segment.last.length)) {
            words = (int) Math.min(words, Long.highestOneBit(Math.max(FIRST_WORDS, freeWords)));
            segment.last = new long[words];
            segment.filters.add(segment.last);
            segment.keysInLast = 0;
            bytes += (long) words * Long.BYTES;
        }
    }

    /** Returns false if none of the segments from {@code first} to {@code last}, both inclusive, contains the key. */
    public boolean mayContain(long first, long last, byte[] key, int at, int length) {
        int hash = KeyBytes.hash(key, at, length);
        long bits = bits(hash);
        for (Segment segment : segments.subMap(first, true, last, true).values()) {
            for (long[] filter : segment.filters) {
                if ((filter[hash & (filter.length - 1)] & bits) == bits) {
                    return true;
                }
            }
        }
        return false;
    }

    private static long bits(int hash) {
        long mixed = hash * 0x9E3779B97F4A7C15L;
        long bits = 0;
        for (int i = 1; i <= BITS_PER_KEY; i++) {
            // A shift uses the lowest six bits of its distance.
            bits |= 1L << (mixed >>> (Long.SIZE - 6 * i));
        }
        return bits;
    }

    /** Forgets the segments before this one. */
    public void dropBefore(long number) {
        NavigableMap<Long, Segment> dropped = segments.headMap(number, false);
        dropped.values()
                .forEach(segment -> segment.filters.forEach(filter -> bytes -= (long) filter.length * Long.BYTES));
        dropped.clear();
    }
}
