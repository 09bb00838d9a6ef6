package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;

/** Reports that the log of a partition could not be read for a client. Thread-safe. */
public final class ReadFailures {
    private static final RepeatLog log = RepeatLog.of(ReadFailures.class);

    private ReadFailures() {}

    /** Reports the failure of a read at an offset, and returns the error for the client. */
    public static ErrorCode report(Partition from, long offset, IOException e) {
        if (from.isClosed()) {
            return from.errorWhenClosed();
        }
        if (e.getClass() == IOException.class && !from.log().isFailed()) {
            // A sector that cannot be read has no exception of its own.
            from.log().damage().report(offset, "the log cannot be read: " + FailureText.of(e));
        } else if (!(e instanceof CorruptLogException)) {
            // Damage has already been logged, and only once, because clients repeat their requests.
            log.error("Cannot read {} at offset {}", from, offset, e);
        }
        return ErrorCode.KAFKA_STORAGE_ERROR;
    }
}
