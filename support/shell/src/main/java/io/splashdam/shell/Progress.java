package io.splashdam.shell;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Prints a line to standard error every two seconds, so that quick commands print none. Used by the command's thread. */
public final class Progress {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final Terminal terminal;
    private long lastNs = System.nanoTime();

    /** Starts the first interval. */
    public Progress(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Computes and prints the line if the interval has passed. */
    public void print(Supplier<String> line) {
        if (System.nanoTime() - lastNs >= INTERVAL_NS) {
            terminal.err().println(line.get());
            lastNs = System.nanoTime();
        }
    }
}
