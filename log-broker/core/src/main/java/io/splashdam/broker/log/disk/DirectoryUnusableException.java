package io.splashdam.broker.log.disk;

import io.splashdam.broker.failure.FailureText;
import java.io.IOException;

/** Thrown if a data directory cannot be used. The message is one line that states the reason and what to do. */
public final class DirectoryUnusableException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for the operator. */
    public DirectoryUnusableException(String message) {
        super(message);
    }

    /** Adds a remedy to an error of the operating system that has ended a start. Splashdam's own errors have one. */
    public static IOException withRemedy(Disk disk, IOException failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        if (trace.length == 0 || !"java.base".equals(trace[0].getModuleName())) {
            return failure;
        }
        return new IOException(
                "data=" + disk + " cannot be used (" + FailureText.of(failure)
                        + "): check the path, its permissions, the free space and the disk, and start again",
                failure);
    }
}
