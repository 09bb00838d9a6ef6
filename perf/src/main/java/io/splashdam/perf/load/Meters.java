package io.splashdam.perf.load;

import io.splashdam.shell.measure.Meter;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Creates the meters of runs that follow each other, so that another thread can stop them. Thread-safe. */
public final class Meters {
    private @Nullable Meter current;
    private boolean isCancelled;

    /** Returns the meter for the next run. It has a failure if the runs were cancelled. */
    public synchronized Meter next() {
        var meter = new Meter();
        current = meter;
        if (isCancelled) {
            cancel();
        }
        return meter;
    }

    /** Lets the current run and all later ones fail soon. */
    public synchronized void cancel() {
        isCancelled = true;
        if (current != null) {
            current.onFailed(new CancellationException("the command was interrupted"));
        }
    }
}
