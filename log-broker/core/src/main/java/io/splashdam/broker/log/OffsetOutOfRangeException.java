package io.splashdam.broker.log;

import java.io.IOException;

/**
 * Thrown if a requested offset is not, or no longer, in the log. It has no stack trace, because this happens in normal
 * operation.
 */
public final class OffsetOutOfRangeException extends IOException {
    private static final long serialVersionUID = 1L;

    OffsetOutOfRangeException(TopicIdPartition id, long offset, long startOffset, long endOffset) {
        super("Expected an offset of " + id + " from " + startOffset + " to " + endOffset + ", but it was " + offset);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
