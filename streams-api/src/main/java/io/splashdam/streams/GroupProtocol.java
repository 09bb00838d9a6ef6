package io.splashdam.streams;

import java.util.Locale;

/** Lists the values of {@code group.protocol}. */
public enum GroupProtocol {
    /** The classic protocol of consumer groups. */
    CLASSIC("CLASSIC"),
    /** The streams protocol (KIP-1071). */
    STREAMS("STREAMS");

    /** The name of the protocol. */
    public final String name;

    GroupProtocol(String name) {
        this.name = name;
    }

    /** Returns the protocol with a name in any case. Throws an {@link IllegalArgumentException} if there is none. */
    public static GroupProtocol of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
