package io.splashdam.streams.state;

/**
 * As what a store is asked: see {@link QueryableStoreTypes}.
 *
 * @param <T> what the caller gets
 */
public record QueryableStoreType<T>(Kind kind) {
    /** The views that there are. */
    public enum Kind {
        KEY_VALUE,
        TIMESTAMPED_KEY_VALUE,
        WINDOW,
        TIMESTAMPED_WINDOW,
        SESSION
    }
}
