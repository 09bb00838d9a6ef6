package io.splashdam.broker;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Defines how the single-threaded executors of a broker begin and end. */
final class BackgroundThreads {
    private static final Logger log = LoggerFactory.getLogger(BackgroundThreads.class);

    private BackgroundThreads() {}

    static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Waits for running tasks. They are not interrupted, because an interrupt closes the file channels of the segments
     * in use.
     */
    static void stop(ExecutorService thread) throws InterruptedException {
        thread.shutdown();
        if (!thread.awaitTermination(30, TimeUnit.SECONDS)) {
            log.warn("A background task of the broker did not finish within 30 seconds during shutdown");
        }
    }
}
