package io.splashdam.state;

/** Collects changes that a backend applies atomically, in the order of the calls. Each call copies its arguments. */
public interface StateWrite {
    /** Sets the value of a key. */
    void put(int store, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength);

    /** Deletes a key. */
    void delete(int store, byte[] key, int keyAt, int keyLength);

    /** Deletes all keys with {@code from <= key < to}, in the order of unsigned bytes. */
    void deleteRange(int store, byte[] from, byte[] to);

    /**
     * Sets the changelog offset at which a restore of the store continues after this write.
     *
     * @param inStepMs when the store contained all records up to this offset, or {@link StateBackend#NO_TIME}
     */
    void position(int store, long nextOffset, long inStepMs);

    /**
     * Sets {@link StateBackend#writtenUpTo} before entries are applied without their position. A backend that does not
     * survive a crash can ignore it.
     */
    default void writeUpTo(int store, long nextOffset) {}

    /** Applies all changes since the last call. */
    void apply();
}
