package io.splashdam.streams.engine.log;

import org.jspecify.annotations.Nullable;

/** Thrown when a commit failed and none of its records are visible. A new engine can process the same records again. */
public final class CommitFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that explains why the commit failed. */
    public CommitFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
