package io.splashdam.streams.kstream;

/**
 * Holds a key together with a window: the type of the keys of a windowed table.
 *
 * <pre>{@code
 * counts.toStream((windowed, count) -> windowed.key() + "@" + windowed.window().start())
 * }</pre>
 */
public record Windowed<K>(K key, Window window) {
    @Override
    public String toString() {
        return "[" + key + "@" + window.start() + "/" + window.end() + "]";
    }
}
