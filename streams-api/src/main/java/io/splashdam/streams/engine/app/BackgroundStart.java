package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.runtime.ThreadListener;
import io.splashdam.streams.errors.MissingSourceTopicException;
import io.splashdam.streams.errors.StreamsException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares an application on a thread of its own, because this requires the cluster. Kafka Streams' {@code start()}
 * neither waits for the cluster nor reports missing topics.
 *
 * <p>Thread-safe. The lock ensures that the thread is interrupted only while it prepares.
 */
final class BackgroundStart {
    private static final Logger log = LoggerFactory.getLogger(BackgroundStart.class);
    private static final long RETRY_DELAY_NS = 500_000_000;

    private final Runnable prepare;
    private final ThreadListener listener;
    private final Consumer<@Nullable Throwable> onDone;
    private final Thread thread;
    private final CountDownLatch answered = new CountDownLatch(1);
    private volatile @Nullable Throwable firstFailure;
    private volatile boolean isCancelled;
    private boolean isPreparing;

    /**
     * Creates the thread without starting it.
     *
     * @param prepare is repeated until it succeeds, or the listener decides against another attempt
     * @param onDone called once by the thread, with the failure, or with null after a success or a cancellation
     */
    BackgroundStart(String name, Runnable prepare, ThreadListener listener, Consumer<@Nullable Throwable> onDone) {
        this.prepare = prepare;
        this.listener = listener;
        this.onDone = onDone;
        this.thread = new Thread(this::run, name);
        // It keeps the JVM alive, and the stream threads inherit this.
        thread.setDaemon(false);
    }

    /** Starts the thread. */
    void start() {
        thread.start();
    }

    private void run() {
        try {
            onDone.accept(prepareUntilDone());
        } finally {
            answered.countDown();
        }
    }

    private @Nullable Throwable prepareUntilDone() {
        for (Throwable failure = attempt(); failure != null && !isCancelled; failure = attempt()) {
            if (LogAccessFailure.isTimeout(failure) && listener.waitsForCluster()) {
                log.warn("{}: waiting for the cluster: {}", thread.getName(), failure.getMessage());
                continue;
            }
            if (answered.getCount() > 0) {
                firstFailure = failure;
            }
            if (!listener.shouldReplace(failure)) {
                return failure;
            }
            answered.countDown();
            log.error("{}: the start has failed, and is repeated: {}", thread.getName(), failure.getMessage());
            LockSupport.parkNanos(this, RETRY_DELAY_NS);
        }
        return null;
    }

    private @Nullable Throwable attempt() {
        setPreparing(true);
        try {
            if (!isCancelled) {
                prepare.run();
            }
            return null;
        } catch (Exception | Error e) {
            return e;
        } finally {
            setPreparing(false);
        }
    }

    private synchronized void setPreparing(boolean isOn) {
        isPreparing = isOn;
        // Clears an interrupt that has come too late for the attempt.
        Thread.interrupted();
    }

    /** Lets {@link #awaitGlobalStores} return, because the preparation waits for another version. */
    void onWaiting() {
        answered.countDown();
    }

    /** Applications for Kafka Streams query global stores as soon as {@code start()} has returned. */
    void awaitGlobalStores(AppThreads opened) {
        try {
            Throwable first = awaitFirstAnswer();
            if (first == null) {
                opened.awaitGlobalStores();
            } else if (!(KafkaExceptions.of(first) instanceof MissingSourceTopicException)) {
                throw new StreamsException("The global stores cannot be restored: " + first.getMessage(), first);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until the first attempt that has reached the cluster is over. Returns its failure, or null. */
    private @Nullable Throwable awaitFirstAnswer() throws InterruptedException {
        answered.await();
        return firstFailure;
    }

    /** Ends the attempts. A request to the cluster is interrupted. */
    synchronized void cancel() {
        isCancelled = true;
        if (isPreparing) {
            thread.interrupt();
        }
        LockSupport.unpark(thread);
    }

    /** Returns true if the thread has ended before the deadline of {@link System#nanoTime}. */
    boolean awaitEnd(long deadlineNs) throws InterruptedException {
        if (!thread.equals(Thread.currentThread())) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime());
        }
        return !thread.isAlive();
    }
}
