package io.splashdam.kraft.concurrent;

import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the parts of a component in the reverse order of their creation. Only {@link #threads} is thread-safe. */
public final class Components implements Supervised, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Components.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final List<Supervised> supervised = new CopyOnWriteArrayList<>();

    /** Registers a part and returns it. */
    public <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        if (part instanceof Supervised threads) {
            supervised.add(threads);
        }
        return part;
    }

    /** Registers an essential thread that no part reports. */
    public void supervise(Progress thread) {
        supervised.add(() -> List.of(thread));
    }

    /** Registers an action for {@link #close}. */
    public void onClose(AutoCloseable action) {
        parts.push(action);
    }

    @Override
    public List<Progress> threads() {
        return supervised.stream().flatMap(part -> part.threads().stream()).toList();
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
