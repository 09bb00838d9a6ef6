package io.splashdam.kraft.formation;

import java.io.IOException;

/** Thrown if a node must not join a cluster, so that waiting does not help. The message is one line with a remedy. */
public final class JoinRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for the operator. */
    public JoinRefusedException(String message) {
        super(message);
    }
}
