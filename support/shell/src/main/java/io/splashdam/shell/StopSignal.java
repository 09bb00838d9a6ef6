package io.splashdam.shell;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Handles SIGINT and SIGTERM. The first signal runs an action that lets the process end cleanly, with its own exit
 * code. The second signal ends the process immediately.
 */
public final class StopSignal implements AutoCloseable {
    private static final int FORCED_EXIT_CODE = 130;

    private final AtomicBoolean requested = new AtomicBoolean();
    private final Runnable action;
    private final Runnable restoreInterrupt;
    private final Runnable restoreTerminate;

    /**
     * Installs the signal handlers.
     *
     * @param action runs on a thread of the JVM; it should only notify another thread
     */
    public StopSignal(Runnable action) {
        this.action = action;
        restoreInterrupt = install("INT");
        restoreTerminate = install("TERM");
    }

    /** Installs the handler for one signal. Returns an action that restores the previous handler. */
    private Runnable install(String name) {
        // Javadoc warns about sun.misc in imports and signatures. Java has no other API for signals.
        var signal = new sun.misc.Signal(name);
        var previous = sun.misc.Signal.handle(signal, received -> onSignal());
        return () -> sun.misc.Signal.handle(signal, previous);
    }

    /** Returns whether a signal was received. */
    public boolean isRequested() {
        return requested.get();
    }

    private void onSignal() {
        if (requested.compareAndSet(false, true)) {
            action.run();
        } else {
            Runtime.getRuntime().halt(FORCED_EXIT_CODE);
        }
    }

    @Override
    public void close() {
        restoreInterrupt.run();
        restoreTerminate.run();
    }
}
