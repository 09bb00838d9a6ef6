package io.splashdam.broker.log.journal;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Tracks whether and why the data directory has failed. Only the first reason is kept. Thread-safe. */
public final class DirectoryFailure {
    private final AtomicReference<@Nullable Throwable> reason = new AtomicReference<>();

    /** Marks the directory as failed, unless it has failed before. */
    public void set(Throwable cause) {
        reason.compareAndSet(null, cause);
    }

    /** Returns the first cause, or null if the directory has not failed. */
    @Nullable
    public Throwable reason() {
        return reason.get();
    }

    /**
     * Describes an error for messages. The class name is included only for unexpected errors, whose message alone may not
     * explain them.
     */
    public static String describe(@Nullable Throwable error) {
        @Nullable String message = error == null ? null : error.getMessage();
        boolean isExplained = error instanceof IOException
                && (error.getClass() == IOException.class || error.getClass() == FileSystemException.class);
        return message != null && isExplained ? message : String.valueOf(error);
    }
}
