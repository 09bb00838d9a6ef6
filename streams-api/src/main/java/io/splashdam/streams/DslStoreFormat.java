package io.splashdam.streams;

import java.util.Locale;

/** Specifies what the stores of the DSL keep with each value. */
public enum DslStoreFormat {
    /** Nothing. */
    PLAIN,
    /** The timestamp. */
    TIMESTAMPED,
    /** The timestamp and the headers (KIP-1271). */
    HEADERS;

    /** The name of the constant. */
    public final String name = name();

    /**
     * Returns the format with this name, in any case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static DslStoreFormat of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
