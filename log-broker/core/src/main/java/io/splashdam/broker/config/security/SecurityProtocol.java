package io.splashdam.broker.config.security;

import org.jspecify.annotations.Nullable;

/** Defines how a listener protects its connections. */
public enum SecurityProtocol {
    PLAINTEXT(0),
    SSL(1),
    SASL_PLAINTEXT(2),
    SASL_SSL(3);

    private final short id;

    SecurityProtocol(int id) {
        this.id = (short) id;
    }

    /** Returns the protocol with this name, or null if there is none. */
    public static @Nullable SecurityProtocol named(String name) {
        for (SecurityProtocol protocol : values()) {
            if (protocol.name().equals(name)) {
                return protocol;
            }
        }
        return null;
    }

    /** Returns the id in the registration of a node. */
    public short id() {
        return id;
    }

    /** Returns whether connections are encrypted. */
    public boolean hasTls() {
        return this == SSL || this == SASL_SSL;
    }

    /** Returns whether clients log in with SASL. */
    public boolean hasSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }
}
