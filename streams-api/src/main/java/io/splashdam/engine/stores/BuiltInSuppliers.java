package io.splashdam.engine.stores;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.SessionBytesStoreSupplier;
import io.splashdam.streams.state.StoreSupplier;
import io.splashdam.streams.state.VersionedBytesStoreSupplier;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds the implementations of {@link StoreSupplier}. */
public final class BuiltInSuppliers {
    private BuiltInSuppliers() {}

    /**
     * Returns the supplier if it is one of these.
     *
     * @throws TopologyException if it has another class
     */
    public static <S extends StoreSupplier<?>> S checked(S supplier) {
        Objects.requireNonNull(supplier, "supplier cannot be null");
        if (supplier.getClass().getEnclosingClass() != BuiltInSuppliers.class) {
            throw new TopologyException("store " + supplier.name() + " comes from "
                    + supplier.getClass().getName() + ", but only the stores of the class Stores are supported");
        }
        return supplier;
    }

    /** Describes a key-value store. */
    public record KeyValues(String name) implements KeyValueBytesStoreSupplier {
        /** Checks the name. */
        public KeyValues {
            Objects.requireNonNull(name, "name cannot be null");
        }
    }

    /** Describes a versioned store. */
    public record Versioned(
            String name, long historyRetentionMs, @Nullable Duration segmentInterval)
            implements VersionedBytesStoreSupplier {
        /** Checks the durations. */
        public Versioned {
            Objects.requireNonNull(name, "name cannot be null");
            if (historyRetentionMs < 0) {
                throw new IllegalArgumentException(
                        "historyRetention cannot be negative, but is " + historyRetentionMs + " ms for store " + name);
            }
            if (segmentInterval != null && segmentInterval.toMillis() < 1) {
                throw new IllegalArgumentException(
                        "segmentInterval cannot be zero or negative, but is " + segmentInterval + " for store " + name);
            }
        }

        /** Returns the layout of the store's keys. */
        public StoreShape shape() {
            return segmentInterval == null
                    ? StoreShape.versioned(historyRetentionMs)
                    : StoreShape.versioned(historyRetentionMs, segmentInterval.toMillis());
        }
    }

    /** Describes a window store. Times are in milliseconds. */
    public record Windows(String name, long retentionPeriod, long windowSize, boolean retainDuplicates)
            implements WindowBytesStoreSupplier {
        /** Checks the durations. */
        public Windows {
            Objects.requireNonNull(name, "name cannot be null");
            if (retentionPeriod < 0 || windowSize < 0) {
                throw new IllegalArgumentException("Expected no negative retention or window size for store " + name
                        + ", but found " + retentionPeriod + " and " + windowSize + " ms");
            }
            if (windowSize > retentionPeriod) {
                throw new IllegalArgumentException("The retention period of the window store " + name
                        + " must be no smaller than its window size. Got size=[" + windowSize + "], retention=["
                        + retentionPeriod + "]");
            }
        }

        @Override
        public long segmentIntervalMs() {
            return StoreShape.window(retentionPeriod, retainDuplicates).segmentMs();
        }
    }

    /** Describes a session store. The retention is in milliseconds. */
    public record Sessions(String name, long retentionPeriod) implements SessionBytesStoreSupplier {
        /** Checks the retention. */
        public Sessions {
            Objects.requireNonNull(name, "name cannot be null");
            if (retentionPeriod < 0) {
                throw new IllegalArgumentException(
                        "Expected no negative retention for store " + name + ", but found " + retentionPeriod + " ms");
            }
        }

        @Override
        public long segmentIntervalMs() {
            return StoreShape.session(retentionPeriod).segmentMs();
        }
    }
}
