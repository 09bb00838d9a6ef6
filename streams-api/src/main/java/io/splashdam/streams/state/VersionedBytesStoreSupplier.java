package io.splashdam.streams.state;

import io.splashdam.state.StoreShape;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The name of a store of versions, how far back it answers and takes late ones, and into what stretches of time it is cut. */
public record VersionedBytesStoreSupplier(
        String name, Duration historyRetention, @Nullable Duration segmentInterval) implements StoreSupplier {
    public VersionedBytesStoreSupplier {
        if (historyRetention.isNegative()) {
            throw new IllegalArgumentException(
                    "historyRetention cannot be negative, but is " + historyRetention + " for store " + name);
        }
        if (segmentInterval != null && segmentInterval.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "segmentInterval cannot be zero or negative, but is " + segmentInterval + " for store " + name);
        }
    }

    /** How such a store's keys lie. */
    public StoreShape shape() {
        return segmentInterval == null
                ? StoreShape.versioned(historyRetention.toMillis())
                : StoreShape.versioned(historyRetention.toMillis(), segmentInterval.toMillis());
    }
}
