package io.splashdam.connect.internal.file.read;

import java.io.IOException;

/** Thrown if a file has no readable header, without which none of its records can be read. */
public final class BadHeader extends IOException {
    private static final long serialVersionUID = 1L;

    public BadHeader(String message) {
        super(message);
    }
}
