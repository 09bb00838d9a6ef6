package io.splashdam.state.cache;

import org.jspecify.annotations.Nullable;

/**
 * Describes how much of the heap the entries of some stores may use.
 *
 * @param bytes the size of all entries, changed or not
 * @param uncommittedBytes the size of the entries that have changed since the last commit
 * @param pool lends more than {@code bytes} to persistent stores that need it; null if the size is fixed
 */
public record CacheSize(
        long bytes, long uncommittedBytes, @Nullable CachePool pool) {
    /** Returns a size that does not grow, and that uncommitted changes may fill. */
    public static CacheSize fixed(long bytes) {
        return new CacheSize(bytes, bytes, null);
    }

    /** Returns one of {@code count} equal parts, which has at least {@code minBytes}. */
    public CacheSize share(long count, long minBytes) {
        return new CacheSize(Math.max(minBytes, bytes / count), Math.max(minBytes, uncommittedBytes / count), pool);
    }
}
