package io.splashdam.server.kill;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The values that were sent, and those that were acknowledged. Thread-safe. */
final class AckLedger {
    private final Map<String, Boolean> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong acks = new AtomicLong();

    void sent(String value) {
        acknowledged.put(value, false);
    }

    void acked(String value) {
        acknowledged.put(value, true);
        acks.incrementAndGet();
    }

    long acks() {
        return acks.get();
    }

    boolean wasSent(String value) {
        return acknowledged.containsKey(value);
    }

    /** Returns the acknowledged values. To be called while no records are sent. */
    Iterable<String> ackedValues() {
        return acknowledged.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey)::iterator;
    }
}
