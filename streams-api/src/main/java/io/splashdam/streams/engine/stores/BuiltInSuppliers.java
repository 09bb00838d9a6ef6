package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionBytesStoreSupplier;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.StoreSupplier;
import io.splashdam.streams.state.VersionedBytesStoreSupplier;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import io.splashdam.streams.state.WindowStore;
import io.splashdam.streams.state.internals.VersionedLayout;
import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Holds the implementations of {@link StoreSupplier}. */
public final class BuiltInSuppliers {
    private BuiltInSuppliers() {}

    /** Specifies where a store keeps its entries. */
    public enum Storage {
        /** On disk. */
        PERSISTENT,
        /** On disk, in a store of bytes that accepts timestamps. */
        TIMESTAMPED,
        /** On the heap. */
        IN_MEMORY;

        private boolean isPersistent() {
            return this != IN_MEMORY;
        }

        private String scope(String suffix) {
            return (isPersistent() ? "rocksdb" : "in-memory") + suffix;
        }
    }

    /** Is implemented by the suppliers whose stores a task opens itself, without {@link StoreSupplier#get}. */
    interface BuiltIn {
        Storage storage();
    }

    /** Describes a key-value store. */
    public record KeyValues(String name, Storage storage) implements KeyValueBytesStoreSupplier, BuiltIn {
        /** Checks the name. */
        public KeyValues {
            Objects.requireNonNull(name, "name cannot be null");
        }

        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return storage == Storage.TIMESTAMPED
                    ? new KeyValueBytesStore.Timestamped(name)
                    : new KeyValueBytesStore(name, storage.isPersistent());
        }

        @Override
        public String metricsScope() {
            return storage.scope("");
        }
    }

    /** Describes a versioned store. */
    public record Versioned(
            String name, long historyRetentionMs, @Nullable Duration segmentInterval)
            implements VersionedBytesStoreSupplier, VersionedLayout, BuiltIn {
        /** Checks the durations. */
        public Versioned {
            Objects.requireNonNull(name, "name cannot be null");
            if (historyRetentionMs < 0) {
                throw new IllegalArgumentException(
                        "historyRetention cannot be negative, but is " + historyRetentionMs + " ms for store " + name);
            }
            if (segmentInterval != null && segmentInterval.toMillis() < 1) {
                throw new IllegalArgumentException(
                        "Store " + name + " has the segmentInterval " + segmentInterval + "; use at least 1 ms");
            }
        }

        @Override
        public Storage storage() {
            return Storage.TIMESTAMPED;
        }

        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return new VersionsBytesStore(name, shape());
        }

        @Override
        public String metricsScope() {
            return storage().scope("");
        }

        @Override
        public StoreShape shape() {
            return segmentInterval == null
                    ? StoreShape.versioned(historyRetentionMs)
                    : StoreShape.versioned(historyRetentionMs, segmentInterval.toMillis());
        }
    }

    /** Describes a window store. Times are in milliseconds. */
    public record Windows(String name, Storage storage, long retentionPeriod, long windowSize, boolean retainDuplicates)
            implements WindowBytesStoreSupplier, BuiltIn {
        /** Checks the durations. */
        public Windows {
            Objects.requireNonNull(name, "name cannot be null");
            if (retentionPeriod < 0 || windowSize < 0) {
                throw new IllegalArgumentException("Expected no negative retention or window size for store " + name
                        + ", but found " + retentionPeriod + " and " + windowSize + " ms");
            }
            if (windowSize > retentionPeriod) {
                throw new IllegalArgumentException("Store " + name + " has a retention of " + retentionPeriod
                        + " ms, but windows of " + windowSize + " ms; raise the retention");
            }
        }

        @Override
        public long segmentIntervalMs() {
            return StoreShape.window(retentionPeriod, retainDuplicates).segmentMs();
        }

        @Override
        public WindowStore<Bytes, byte[]> get() {
            return storage == Storage.TIMESTAMPED
                    ? new WindowBytesStore.Timestamped(this)
                    : new WindowBytesStore(this, storage.isPersistent());
        }

        @Override
        public String metricsScope() {
            return storage.scope("-window");
        }
    }

    /** Describes a session store. The retention is in milliseconds. */
    public record Sessions(String name, Storage storage, long retentionPeriod)
            implements SessionBytesStoreSupplier, BuiltIn {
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

        @Override
        public SessionStore<Bytes, byte[]> get() {
            return new SessionBytesStore(this, storage.isPersistent());
        }

        @Override
        public String metricsScope() {
            return storage.scope("-session");
        }
    }
}
