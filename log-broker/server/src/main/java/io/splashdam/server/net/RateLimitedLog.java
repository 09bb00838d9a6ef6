package io.splashdam.server.net;

import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs problems of connections, but only a limited number of lines a second, so that faulty clients cannot fill the
 * disk. Thread-safe.
 */
final class RateLimitedLog {
    private static final Logger LOG = LoggerFactory.getLogger("io.splashdam.server.net");
    private static final int LINES_PER_SECOND = 10;

    private static final int SUMMARY_SECONDS = 60;

    private final AtomicInteger lines = new AtomicInteger();

    // Owned by the thread that calls tick().
    private long suppressed;
    private long seconds;

    void warn(String line) {
        if (lines.getAndIncrement() < LINES_PER_SECOND) {
            LOG.warn(line);
        }
    }

    void warn(String line, Throwable cause) {
        if (lines.getAndIncrement() < LINES_PER_SECOND) {
            LOG.warn(line, cause);
        }
    }

    /**
     * Resets the limit if it was not exceeded. Called once a second. While it is exceeded in each second, logs one
     * summary a minute.
     */
    void tick() {
        int written = lines.get();
        if (written <= LINES_PER_SECOND) {
            report();
            lines.set(0);
            return;
        }
        suppressed += written - LINES_PER_SECOND;
        // No further line is logged until a second without new lines has passed.
        lines.set(LINES_PER_SECOND);
        seconds++;
        if (seconds % SUMMARY_SECONDS == 1) {
            report();
        }
    }

    private void report() {
        if (suppressed > 0) {
            LOG.warn("{} further log lines about connections were suppressed", suppressed);
            suppressed = 0;
        }
    }
}
