package io.splashdam.streams.state;

import java.time.Duration;

/** The name of a store of sessions, and how long it keeps them. */
public record SessionBytesStoreSupplier(String name, Duration retention) implements StoreSupplier {
    public SessionBytesStoreSupplier {
        if (retention.isNegative()) {
            throw new IllegalArgumentException(
                    "Expected no negative retention for store " + name + ", but found " + retention);
        }
    }
}
