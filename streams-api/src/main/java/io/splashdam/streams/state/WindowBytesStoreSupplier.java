package io.splashdam.streams.state;

import java.time.Duration;

/** The name of a store of windows, how long it keeps them, how long they are, and whether a window may have several values. */
public record WindowBytesStoreSupplier(String name, Duration retention, Duration windowSize, boolean retainDuplicates)
        implements StoreSupplier {
    public WindowBytesStoreSupplier {
        if (retention.isNegative() || windowSize.isNegative()) {
            throw new IllegalArgumentException("Expected no negative retention or window size for store " + name
                    + ", but found " + retention + " and " + windowSize);
        }
        if (windowSize.compareTo(retention) > 0) {
            throw new IllegalArgumentException("The retention period of the window store " + name
                    + " must be no smaller than its window size. Got size=[" + windowSize.toMillis()
                    + "], retention=[" + retention.toMillis() + "]");
        }
    }
}
