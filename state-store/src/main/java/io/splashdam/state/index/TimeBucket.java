package io.splashdam.state.index;

/** The times of each key within one interval of a {@link KeyTimeIndex}, which owns it. */
sealed interface TimeBucket permits KeyedBucket, HashedBucket {
    /** Returns the start of the interval, divided by its length. */
    long number();

    /** Removes all entries, so that the memory can be used for another interval. */
    void begin(long number);

    long sizeBytes();

    /** Implements {@link KeyTimeIndex#add}. */
    void add(int hash, byte[] bytes, int at, int length, long timeMs, long second, boolean isUnique);

    /** Adds the entries of a key from {@code fromMs} to {@code toMs}. The latest addition comes first. */
    void find(int hash, byte[] bytes, int at, int length, long fromMs, long toMs, SlotList into);
}
