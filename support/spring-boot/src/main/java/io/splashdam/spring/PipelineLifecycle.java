package io.splashdam.spring;

import io.splashdam.broker.console.SiteHealth;
import io.splashdam.pipeline.internal.command.HostedService;
import io.splashdam.shell.CommandFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;

/**
 * Starts and stops the pipeline with the context. Thread-safe.
 *
 * <p>A restore can take long, so the pipeline starts on a thread of its own while the web server answers the liveness probe. As a
 * runner, this class then delays the application's readiness until the pipeline is ready.
 */
final class PipelineLifecycle implements SmartLifecycle, ApplicationRunner, Ordered {
    /** Precedes the phases of web servers and listeners, whose last requests may still query the stores. */
    private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

    private static final long CHECK_INTERVAL_MS = 100;

    private final HostedService service;
    private final Consumer<Throwable> onLateFailure;
    private final Thread thread = new Thread(this::serve, "splashdam-pipeline");
    private final CountDownLatch servingOrEnded = new CountDownLatch(1);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** Is changed only with the lock of this object, so that exactly one side reports a failure. */
    private volatile @Nullable Throwable failure;

    /** Guarded by {@code this}. */
    private boolean isStartOver;

    /** @param onLateFailure is called if the pipeline stops after the application has become ready */
    PipelineLifecycle(HostedService service, Consumer<Throwable> onLateFailure) {
        this.service = service;
        this.onLateFailure = onLateFailure;
        // The pipeline keeps an application without a web server alive.
        thread.setDaemon(false);
    }

    @Override
    public void start() {
        if (thread.getState() != Thread.State.NEW) {
            throw new IllegalStateException("A pipeline can start only once; create a new context");
        }
        thread.start();
    }

    private void serve() {
        Throwable cause = null;
        try {
            service.serve(servingOrEnded::countDown);
        } catch (CommandFailure e) {
            cause = new PipelineFailure(e);
        } catch (RuntimeException | Error e) {
            cause = e;
        }
        boolean isLate = end(cause);
        if (isLate && cause != null) {
            onLateFailure.accept(cause);
        }
    }

    private boolean end(@Nullable Throwable cause) {
        boolean isLate;
        synchronized (this) {
            failure = cause;
            isLate = isStartOver;
        }
        servingOrEnded.countDown();
        ended.complete(true);
        return isLate;
    }

    /** Returns when the pipeline is ready, or throws the failure of its start. */
    @Override
    public void run(ApplicationArguments arguments) throws InterruptedException {
        boolean isReady = false;
        while (!isReady) {
            isReady = servingOrEnded.await(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS) || isReadyBeforeServing();
        }
        synchronized (this) {
            isStartOver = true;
            switch (failure) {
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                case null, default -> {}
            }
        }
    }

    /** The wait for another version, a paused part and a replay have no limit. A rollout must go on meanwhile. */
    private boolean isReadyBeforeServing() {
        SiteHealth health = SiteHealth.of(service.site());
        return !health.sections().isEmpty() && health.isReady() && (health.hasProblems() || service.recalculates());
    }

    /** Returns what has stopped the pipeline, or null. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    @Override
    public void stop() {
        service.stop();
        var _ = ended.join();
    }

    @Override
    public void stop(Runnable callback) {
        service.stop();
        var _ = ended.thenRun(callback);
    }

    @Override
    public boolean isRunning() {
        return thread.isAlive() && !ended.isDone();
    }

    /** Returns false, because Spring's tests would pause the context and start it again. */
    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    /** Lets the application's own runners find the pipeline ready. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }
}
