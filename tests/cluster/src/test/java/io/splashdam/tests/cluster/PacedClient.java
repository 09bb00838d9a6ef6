package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** A client that repeats a step on its own thread, with pauses that keep the load light. The first failure ends it. */
abstract class PacedClient {
    private final String name;
    private final long pauseMs;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    PacedClient(String name, long pauseMs) {
        this.name = name;
        this.pauseMs = pauseMs;
    }

    abstract void step() throws Exception;

    /** Returns a condition that holds when work that began after this call has been acknowledged. */
    abstract BooleanSupplier nextProgress();

    /** Closes Kafka's client without waiting for the brokers. */
    abstract void release();

    final void start() {
        var _ = thread.scheduleWithFixedDelay(this::tryStep, 0, pauseMs, TimeUnit.MILLISECONDS);
    }

    private void tryStep() {
        try {
            step();
        } catch (Exception | AssertionError e) {
            fail(e);
        }
    }

    final void fail(Throwable cause) {
        failure.compareAndSet(null, cause);
        thread.shutdown();
    }

    final void requireNoFailure() {
        if (failure.get() != null) {
            throw new IllegalStateException(
                    "Expected no failure of " + name + ", but got " + failure.get(), failure.get());
        }
    }

    /** Lets the current step finish. */
    final void stop() throws InterruptedException {
        thread.shutdown();
        assertThat(thread.awaitTermination(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as("%s stops", name)
                .isTrue();
        requireNoFailure();
    }

    final void close() throws InterruptedException {
        thread.shutdownNow();
        if (thread.awaitTermination(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            release();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
