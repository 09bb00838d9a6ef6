package io.splashdam.broker.observe;

import java.util.concurrent.atomic.LongAdder;

/** Holds a count that only increases. Lock-free and thread-safe. */
public final class Counter {
    private final LongAdder value = new LongAdder();

    /** Increases the count by {@code amount}, which must not be negative. */
    public void add(long amount) {
        value.add(amount);
    }

    /** Increases the count by one. */
    public void increment() {
        value.increment();
    }

    /** Returns the current count. */
    public long value() {
        return value.sum();
    }
}
