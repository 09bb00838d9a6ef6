package io.splashdam.broker.compaction;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Implements a map from each key to its newest offset. As in Kafka, it stores an MD5 hash instead of the key, so an
 * entry takes 24 bytes whatever the length of the key.
 *
 * <p>A hash table with open addressing and a fixed capacity. Owned by one thread.
 */
public final class KeyOffsets {
    /** The size of an entry: 16 bytes of hash and 8 bytes of offset. */
    public static final int SLOT_BYTES = 24;

    /** The maximum load factor in percent. */
    private static final int LOAD_PERCENT = 90;

    private static final int LONGS = SLOT_BYTES / Long.BYTES;
    private static final int MAX_SLOTS = (Integer.MAX_VALUE - 8) / LONGS;

    private final MessageDigest digest;
    private final byte[] hash = new byte[16];
    private final ByteBuffer hashed = ByteBuffer.wrap(hash).order(ByteOrder.LITTLE_ENDIAN);

    /**
     * Three values per entry: two for the hash, one for the offset plus 1. An entry is free if the third value is 0.
     */
    private final long[] slots;

    private final int slotCount;
    private final int capacity;
    private int size;

    private KeyOffsets(int slotCount) {
        this.slotCount = slotCount;
        this.capacity = (int) Math.min((long) slotCount * LOAD_PERCENT / 100, slotCount - 1);
        this.slots = new long[slotCount * LONGS];
        try {
            this.digest = MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every Java runtime to provide MD5, but this one does not", e);
        }
    }

    /**
     * Creates a map that uses at most {@code bytes} of memory and is not much larger than {@code keys} keys need. It has
     * space for at least one key.
     */
    public static KeyOffsets within(long bytes, long keys) {
        long affordable = Math.max(2, bytes / SLOT_BYTES);
        // The search for an absent key visits 50 entries at a load of 90 %, and 5 at two thirds.
        long needed = keys + keys / 2 + 2;
        return new KeyOffsets((int) Math.min(MAX_SLOTS, Math.min(affordable, needed)));
    }

    /** Returns how many more keys the map can hold. */
    public int remainingCapacity() {
        return capacity - size;
    }

    /**
     * Stores the offset of a key, unless the map has a greater one for it. The map must have space if the key is new.
     */
    public void put(ByteBuffer key, long offset) {
        hash(key);
        long first = hashed.getLong(0);
        long second = hashed.getLong(8);
        int slot = slotOf(first, second);
        if (slots[slot + 2] == 0) {
            if (size == capacity) {
                throw new IllegalStateException("Expected space for one more key, but the map is full with " + size);
            }
            size++;
            slots[slot] = first;
            slots[slot + 1] = second;
        }
        slots[slot + 2] = Math.max(slots[slot + 2], offset + 1);
    }

    /** Returns the greatest offset of a key, or -1 if the map does not contain it. */
    public long get(ByteBuffer key) {
        hash(key);
        return slots[slotOf(hashed.getLong(0), hashed.getLong(8)) + 2] - 1;
    }

    private void hash(ByteBuffer key) {
        digest.update(key.duplicate());
        try {
            digest.digest(hash, 0, hash.length);
        } catch (java.security.DigestException e) {
            throw new IllegalStateException("Expected a hash of " + hash.length + " bytes, but it did not fit", e);
        }
    }

    /** Returns the position of the entry with this hash, or of the free entry where it belongs. */
    private int slotOf(long first, long second) {
        int slot = (int) ((first >>> 32) * slotCount >>> 32);
        while (true) {
            int at = slot * LONGS;
            if (slots[at + 2] == 0 || slots[at] == first && slots[at + 1] == second) {
                return at;
            }
            slot = slot + 1 == slotCount ? 0 : slot + 1;
        }
    }
}
