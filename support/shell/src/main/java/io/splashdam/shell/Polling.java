package io.splashdam.shell;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats the requests of a command until they succeed, or until SIGINT or SIGTERM arrives. Used by the command's thread. */
public final class Polling implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 5;
    private static final long RETRY_MS = 1_000;
    private static final int MAX_READS = 25;
    private static final long REREAD_MS = 200;

    /** Kafka's controller rejects operations that write more than 10,000 records. */
    private static final int MAX_BATCH_SIZE = 1_000;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final StopSignal signal = new StopSignal(stopped::countDown);
    private final Terminal terminal;

    /** Handles the signals until {@link #close} is called. */
    public Polling(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Returns whether a signal has arrived. */
    public boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Blocks for a time. Returns false as soon as the command has to stop. */
    public boolean pause(long durationMs) {
        try {
            return !stopped.await(durationMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stopped.countDown();
            return false;
        }
    }

    /**
     * Returns the result of an idempotent operation, which is repeated if a broker or the controller does not respond.
     *
     * @throws CommandFailure if the last of five attempts fails, or any fails for another reason
     */
    public <T> T get(Supplier<T> operation) {
        for (int attempt = 1; ; attempt++) {
            try {
                return operation.get();
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.UNREACHABLE || attempt == MAX_ATTEMPTS || !pause(RETRY_MS)) {
                    throw failure;
                }
                terminal.err().println("trying again: " + failure.line());
            }
        }
    }

    /** Runs an operation without a result in the same way as {@link #get}. */
    public void run(Runnable operation) {
        get(() -> {
            operation.run();
            return true;
        });
    }

    /** Runs an operation for parts of a list that are small enough for the controller, each as in {@link #run}. */
    public <T> void runInBatches(List<T> all, Consumer<List<T>> operation) {
        for (int first = 0; first < all.size(); first += MAX_BATCH_SIZE) {
            List<T> batch = all.subList(first, Math.min(all.size(), first + MAX_BATCH_SIZE));
            run(() -> operation.accept(batch));
        }
    }

    /**
     * Reads a value until it is as expected, for about five seconds, and returns the last one. Brokers apply a change shortly
     * after the controller has confirmed it.
     */
    public <T> T readUntil(Supplier<T> read, Predicate<T> isExpected) {
        T value = get(read);
        for (int reads = 1; reads < MAX_READS && !isExpected.test(value) && pause(REREAD_MS); reads++) {
            value = get(read);
        }
        return value;
    }

    @Override
    public void close() {
        signal.close();
    }
}
