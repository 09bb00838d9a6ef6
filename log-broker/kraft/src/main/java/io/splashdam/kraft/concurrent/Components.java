package io.splashdam.kraft.concurrent;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the parts of a component in the reverse order of their creation. Not thread-safe. */
public final class Components implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Components.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    /** Registers a part and returns it. */
    public <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    /** Registers an action for {@link #close}. */
    public void onClose(AutoCloseable action) {
        parts.push(action);
    }

    @Override
    public void close() {
        // The parts wait for their threads, which an interrupt would prevent.
        boolean wasInterrupted = Thread.interrupted();
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception | LinkageError e) {
                log.error("A component of the control plane could not be closed", e);
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
