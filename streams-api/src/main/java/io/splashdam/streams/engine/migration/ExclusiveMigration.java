package io.splashdam.streams.engine.migration;

import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a migration once, although several instances start together. All of them write with the same transactional id, so the last
 * one fences the others, and none can overwrite newer records with what it has read earlier. It keeps no state.
 *
 * @param id of the application or pipeline
 * @param isDue reads from the log whether the last commit of the migration is missing
 */
public record ExclusiveMigration(LogClient logClient, String id, BooleanSupplier isDue) {
    /** How long an instance that may have been fenced waits for the instance that has taken over. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    /** Runs steps that can be repeated after a crash, and whose last commit makes {@link #isDue} false. */
    public void run(Consumer<OutputTransaction> steps) {
        try (OutputTransaction transaction = logClient.transaction(id, "migration")) {
            transaction.open();
            if (isDue.getAsBoolean()) {
                steps.accept(transaction);
            }
        } catch (RuntimeException e) {
            if (!logClient.hasGroups() || !awaitOtherInstance()) {
                throw e;
            }
        }
    }

    private boolean awaitOtherInstance() {
        long deadlineNs = System.nanoTime() + MAX_WAIT.toNanos();
        while (isDue.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
        }
        return true;
    }
}
