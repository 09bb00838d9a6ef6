package io.splashdam.streams.kstream;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds a key together with a window: the type of the keys of a windowed table. Immutable. */
public class Windowed<K> {
    private final K key;
    private final Window window;

    /** Creates a windowed key. */
    public Windowed(K key, Window window) {
        this.key = key;
        this.window = window;
    }

    /** Returns the key without the window. */
    public K key() {
        return key;
    }

    /** Returns the window. */
    public Window window() {
        return window;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Windowed<?> that
                && Objects.equals(key, that.key)
                && Objects.equals(window, that.window);
    }

    @Override
    public int hashCode() {
        return (int) ((((long) window.hashCode() << 32) | key.hashCode()) % 0xFFFFFFFFL);
    }

    @Override
    public String toString() {
        return "[" + key + "@" + window.start() + "/" + window.end() + "]";
    }
}
