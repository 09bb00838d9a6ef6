package io.splashdam.broker.telemetry;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds values that count in a budget and expire unless they are renewed. Synchronized, because all network threads use it. */
final class ExpiringMap<K, V> {
    private static final int ENTRY_BYTES = 256;

    private final Budget.Ledger ledger;
    private final InstantSource clock;
    private final long timeoutMs;

    /** In the order of their renewal. */
    private final Map<K, Entry<V>> entries = new LinkedHashMap<>();

    private record Entry<V>(V value, Owner owner, long bytes, long renewedMs) {}

    ExpiringMap(Budget budget, InstantSource clock, long timeoutMs) {
        this.ledger = budget.newLedger();
        this.clock = clock;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Replaces the value of a key. Returns false, and leaves the key without a value, if the budget refuses it.
     *
     * @param subject names the value in the log line of a refusal
     */
    synchronized boolean put(K key, V value, Owner owner, long valueBytes, String subject) {
        expire();
        remove(key);
        long bytes = ENTRY_BYTES + valueBytes;
        boolean isAdmitted = ledger.budget().admit(owner, bytes, subject);
        if (isAdmitted) {
            ledger.add(owner, bytes);
            entries.put(key, new Entry<>(value, owner, bytes, clock.millis()));
        }
        return isAdmitted;
    }

    /** Restarts the timeout of a key. Returns false if it has no value. */
    synchronized boolean renew(K key) {
        expire();
        Entry<V> entry = entries.remove(key);
        if (entry != null) {
            entries.put(key, new Entry<>(entry.value(), entry.owner(), entry.bytes(), clock.millis()));
        }
        return entry != null;
    }

    synchronized @Nullable V get(K key) {
        expire();
        Entry<V> entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    synchronized List<V> values() {
        expire();
        return entries.values().stream().map(Entry::value).toList();
    }

    synchronized void remove(K key) {
        Entry<V> entry = entries.remove(key);
        if (entry != null) {
            ledger.add(entry.owner(), -entry.bytes());
        }
    }

    private void expire() {
        long nowMs = clock.millis();
        while (!entries.isEmpty()) {
            Map.Entry<K, Entry<V>> oldest = entries.entrySet().iterator().next();
            if (Math.abs(nowMs - oldest.getValue().renewedMs()) < timeoutMs) {
                return;
            }
            remove(oldest.getKey());
        }
    }
}
