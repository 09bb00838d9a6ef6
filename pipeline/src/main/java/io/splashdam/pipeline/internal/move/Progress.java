package io.splashdam.pipeline.internal.move;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reports a step when it begins, and then how far it has come every few seconds. Used by one thread. */
public final class Progress {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final Consumer<String> receiver;
    private final String step;
    private long reportedNs = System.nanoTime();

    public Progress(Consumer<String> receiver, String step) {
        this.receiver = receiver;
        this.step = step;
        receiver.accept(step);
    }

    /** @param unit says what is counted */
    public void onReached(long count, long total, String unit) {
        if (System.nanoTime() - reportedNs >= INTERVAL_NS) {
            reportedNs = System.nanoTime();
            receiver.accept(step + ": " + count + " of " + total + " " + unit);
        }
    }
}
