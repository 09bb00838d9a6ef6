package io.splashdam.streams.engine.app;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Waits like {@link CatchUp}, but continues after a timeout. A wait that began again each time might never finish, because
 * it takes several commits, and finds new records on live input. Owned by one thread.
 */
public final class ContinuedCatchUp {
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private @Nullable FutureTask<Boolean> pending;

    /** Returns false on timeout. The next call must then be for the same application. */
    public boolean await(Lifecycle app, Duration timeout, CatchUp.Goal goal) throws InterruptedException {
        FutureTask<Boolean> wait = pending;
        if (wait == null) {
            wait = new FutureTask<>(() -> new CatchUp(app).await(timeout.plus(MAX_WAIT), goal));
            Thread thread = new Thread(wait, app.context().applicationId() + "-catch-up");
            thread.setDaemon(true);
            thread.start();
        }
        pending = null;
        try {
            return wait.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            pending = wait;
            return false;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    boolean isPending() {
        return pending != null;
    }
}
