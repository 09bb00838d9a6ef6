package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.engine.metrics.DropCounts;
import java.time.InstantSource;
import org.slf4j.Logger;

/** Logs the records that the application has dropped. Owned by the stream thread. */
final class DropLog {
    private static final Logger log = EscapingLogger.of(StreamThread.class);

    private final String threadName;
    private final DropCounts drops;
    private final InstantSource clock;

    DropLog(String threadName, DropCounts drops, InstantSource clock) {
        this.threadName = threadName;
        this.drops = drops;
        this.clock = clock;
    }

    /** Logs the drops whose report is due, or all that remain if this is the last call. */
    void write(boolean isLast) {
        for (DroppedRecords dropped : drops.takeUnreported(clock.millis(), isLast)) {
            if (dropped.cause() == DroppedRecords.Cause.SAVED_LATE) {
                log.info("{}: {}", threadName, dropped);
            } else {
                log.warn("{}: {}", threadName, dropped);
            }
        }
    }
}
