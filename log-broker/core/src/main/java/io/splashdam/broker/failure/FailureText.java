package io.splashdam.broker.failure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Map;

/** Describes I/O errors in plain words, for log lines and error messages. */
public final class FailureText {
    /** The message of these exceptions is usually only a path. Their class is the reason. */
    private static final Map<Class<?>, String> REASONS = Map.of(
            NoSuchFileException.class, "no such file or directory",
            AccessDeniedException.class, "permission denied",
            FileAlreadyExistsException.class, "the file already exists",
            NotDirectoryException.class, "not a directory",
            DirectoryNotEmptyException.class, "the directory is not empty");

    private FailureText() {}

    /**
     * Returns the reason for an I/O error without its class name. The name is kept if the message gives no reason, and
     * for all other exceptions, which usually indicate a bug.
     */
    public static String of(Throwable failure) {
        if (failure instanceof UncheckedIOException && failure.getCause() != null) {
            return of(failure.getCause());
        }
        if (failure instanceof MalformedInputException) {
            return "invalid character encoding";
        }
        String message = failure.getMessage();
        if (!(failure instanceof IOException) || message == null || message.isBlank()) {
            return failure.toString();
        }
        if (failure instanceof FileSystemException file && file.getReason() == null) {
            String reason = REASONS.get(failure.getClass());
            return reason == null ? failure.toString() : message + ": " + reason;
        }
        return message;
    }
}
