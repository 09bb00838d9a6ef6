package io.splashdam.streams.engine.topology;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.kstream.internals.WindowSize;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds the serdes of a store's keys and values, and what else gives its entries their meaning.
 *
 * @param key serde of the keys; null for the application's default
 * @param value serde of the values; null for the application's default
 * @param windowSize size of the windows of a window store; 0 ms for other stores
 * @param windows describes how the DSL assigns records to windows; empty for other stores. It is compared between runs
 * @param graceMs the grace period of these windows in milliseconds
 * @param release when the records or results in the store are forwarded
 * @param isCached true for a table that may forward only the last update of each row per commit
 */
public record StoreSerdes(
        @Nullable Serde<?> key,
        @Nullable Serde<?> value,
        WindowSize windowSize,
        String windows,
        long graceMs,
        Release release,
        boolean isCached,
        KeyLayout keyLayout,
        WindowClosing closing) {
    /** Says what the entries of a store wait for before they are forwarded. */
    public enum Release {
        AT_ONCE,
        BY_EVENT_TIME,
        BY_WALL_CLOCK
    }

    /** Creates the serdes of a store that uses the keys of its records. */
    public StoreSerdes(
            @Nullable Serde<?> key,
            @Nullable Serde<?> value,
            WindowSize windowSize,
            String windows,
            long graceMs,
            Release release,
            boolean isCached) {
        this(key, value, windowSize, windows, graceMs, release, isCached, KeyLayout.PLAIN, WindowClosing.BY_GRACE);
    }

    /** Creates the serdes of a store without windows. */
    public StoreSerdes(@Nullable Serde<?> key, @Nullable Serde<?> value) {
        this(key, value, 0);
    }

    /** Creates the serdes of a store whose windows have this size in milliseconds. */
    public StoreSerdes(@Nullable Serde<?> key, @Nullable Serde<?> value, long windowSizeMs) {
        this(key, value, WindowSize.of(windowSizeMs), "", 0, Release.AT_ONCE, false);
    }

    /** Returns the serdes of a store that holds records until they are forwarded. */
    public static StoreSerdes ofBuffer(@Nullable Serde<?> key, @Nullable Serde<?> value) {
        return new StoreSerdes(key, value, WindowSize.of(0), "", 0, Release.BY_EVENT_TIME, false);
    }

    /** Returns the serdes of a table. The deletions of its expired rows wait for the next commits. */
    public static StoreSerdes ofTable(@Nullable Serde<?> key, @Nullable Serde<?> value, StoreShape shape) {
        return new StoreSerdes(key, value).withRelease(shape.isExpiring() ? Release.BY_WALL_CLOCK : Release.AT_ONCE);
    }

    /** Returns a copy with the description of the windows, and their grace period in milliseconds. */
    public StoreSerdes withWindows(String description, long gracePeriodMs) {
        return new StoreSerdes(
                key, value, windowSize, description, gracePeriodMs, release, isCached, keyLayout, closing);
    }

    public StoreSerdes withRelease(Release when) {
        return new StoreSerdes(key, value, windowSize, windows, graceMs, when, isCached, keyLayout, closing);
    }

    public StoreSerdes withKeyLayout(KeyLayout layout) {
        return new StoreSerdes(key, value, windowSize, windows, graceMs, release, isCached, layout, closing);
    }

    public StoreSerdes withCache(boolean isOn) {
        return new StoreSerdes(key, value, windowSize, windows, graceMs, release, isOn, keyLayout, closing);
    }

    public StoreSerdes withClosing(WindowClosing how) {
        return new StoreSerdes(key, value, windowSize, windows, graceMs, release, isCached, keyLayout, how);
    }

    /** Returns true if the store only holds records until they are forwarded. */
    public boolean isBuffer(StoreShape shape) {
        return release != Release.AT_ONCE && windows.isEmpty() && !shape.isExpiring();
    }
}
