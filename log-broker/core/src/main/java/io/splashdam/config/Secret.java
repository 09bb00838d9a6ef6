package io.splashdam.config;

/** Holds a password or a private key, so that it cannot be printed by accident. */
public record Secret(String value) {
    static final String HIDDEN = "[hidden]";

    @Override
    public String toString() {
        return HIDDEN;
    }
}
