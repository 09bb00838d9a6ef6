package io.splashdam.broker.quota;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The usage of a limited number of clients. Not thread-safe. */
final class UsageTable {
    static final int MAX_TRACKED = 10_000;
    private static final long EXPIRY_INTERVAL_MS = 1_000;

    private final Map<Object, Usage> usages = new HashMap<>();
    private final Supplier<Usage> factory;
    private long nextExpiryMs = Long.MIN_VALUE;

    UsageTable(Supplier<Usage> factory) {
        this.factory = factory;
    }

    int size() {
        return usages.size();
    }

    /**
     * Returns the usage of a client.
     *
     * @param keyIfFull replaces a new key while the table is full. Clients must not be able to invent it
     */
    Usage of(Object key, Object keyIfFull, long nowMs) {
        Usage known = usages.get(key);
        if (known != null) {
            return known;
        }
        if (nowMs >= nextExpiryMs) {
            usages.values().removeIf(usage -> usage.isEmpty(nowMs));
            nextExpiryMs = nowMs + EXPIRY_INTERVAL_MS;
        }
        return usages.computeIfAbsent(usages.size() < MAX_TRACKED ? key : keyIfFull, absent -> factory.get());
    }
}
