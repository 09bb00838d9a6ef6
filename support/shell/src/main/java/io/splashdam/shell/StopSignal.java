package io.splashdam.shell;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;

/**
 * Handles SIGINT and SIGTERM. The first signal runs an action that lets the process end cleanly, with its own exit
 * code. The second signal ends the process immediately.
 */
public final class StopSignal implements AutoCloseable {
    private static final int FORCED_EXIT_CODE = 130;
    private static final int SIGNAL_EXIT_CODES = 128;

    private final AtomicBoolean requested = new AtomicBoolean();
    private final IntConsumer action;
    private final List<Runnable> restores;

    /**
     * Installs the signal handlers.
     *
     * @param action runs on a thread of the JVM; it should only notify another thread
     */
    public StopSignal(Runnable action) {
        this(exitCode -> action.run(), List.of("INT", "TERM"));
    }

    private StopSignal(IntConsumer action, List<String> names) {
        this.action = action;
        this.restores = names.stream().map(this::install).toList();
    }

    /**
     * Also handles SIGHUP, where the system has it.
     *
     * @param action receives the exit code that the signal would have caused, such as 143. It has a thread of its own, and may block
     */
    public static StopSignal withExitCode(IntConsumer action) {
        return new StopSignal(action, List.of("INT", "TERM", "HUP"));
    }

    /** Installs the handler for one signal. Returns an action that restores the previous handler. */
    private Runnable install(String name) {
        // Javadoc warns about sun.misc in imports and signatures. Java has no other API for signals.
        try {
            var signal = new sun.misc.Signal(name);
            var previous =
                    sun.misc.Signal.handle(signal, received -> onSignal(SIGNAL_EXIT_CODES + received.getNumber()));
            return () -> sun.misc.Signal.handle(signal, previous);
        } catch (IllegalArgumentException e) {
            // The system does not have this signal, or -Xrs reserves it.
            return () -> {};
        }
    }

    /** Returns whether a signal was received. */
    public boolean isRequested() {
        return requested.get();
    }

    private void onSignal(int exitCode) {
        if (requested.compareAndSet(false, true)) {
            action.accept(exitCode);
        } else {
            Runtime.getRuntime().halt(FORCED_EXIT_CODE);
        }
    }

    @Override
    public void close() {
        restores.forEach(Runnable::run);
    }
}
