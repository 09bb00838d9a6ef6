package io.splashdam.streams.engine.metrics;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Optional;

/**
 * Finds the key on which a task spends at least half of its time. When the monitor finds the task at work, the task
 * adds the key of that record. The lock guards the samples.
 */
public final class HotKey {
    private static final int SAMPLES = 16;

    /** About a fifth of the monitor's samples in a second. */
    private static final int MIN_BUSY_SAMPLES = 5;

    private final Deque<String> keys = new ArrayDeque<>();

    /** Not volatile, because the task reads it for each record, and a lost request does no harm. */
    private boolean isRequested;

    private int busySamples;

    synchronized void requestSample() {
        busySamples++;
        isRequested = true;
    }

    public boolean isRequested() {
        return isRequested;
    }

    /** Adds a sample, which is empty for a record without a key. */
    public synchronized void add(String key) {
        isRequested = false;
        keys.add(key);
        if (keys.size() > SAMPLES) {
            keys.remove();
        }
    }

    /** Returns the key if the task has been busy since the last call, which is expected a second ago. */
    public synchronized Optional<String> check() {
        boolean isBusy = busySamples >= MIN_BUSY_SAMPLES;
        busySamples = 0;
        return keys.stream()
                .filter(key -> isBusy && !key.isEmpty() && Collections.frequency(keys, key) >= SAMPLES / 2)
                .findFirst();
    }
}
