package io.splashdam.streams.engine.stores;

import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.state.HeadersBytesStoreSupplier;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionBytesStoreSupplier;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.StoreSupplier;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import io.splashdam.streams.state.WindowStore;
import org.apache.kafka.common.utils.Bytes;

/** Holds the suppliers of persistent stores with headers. They differ from the others only by their marker. */
public final class HeadersSuppliers {
    private HeadersSuppliers() {}

    /** Gives a supplier the properties of one without headers. */
    private abstract static class Marked<T extends StateStore, S extends StoreSupplier<T> & BuiltInSuppliers.BuiltIn>
            implements StoreSupplier<T>, HeadersBytesStoreSupplier, BuiltInSuppliers.BuiltIn {
        final S plain;

        Marked(S plain) {
            this.plain = plain;
        }

        @Override
        public String name() {
            return plain.name();
        }

        @Override
        public T get() {
            return plain.get();
        }

        @Override
        public String metricsScope() {
            return plain.metricsScope();
        }

        @Override
        public BuiltInSuppliers.Storage storage() {
            return plain.storage();
        }
    }

    /** Returns the supplier of a key-value store. */
    public static KeyValueBytesStoreSupplier of(BuiltInSuppliers.KeyValues plain) {
        return new KeyValues(plain);
    }

    /** Returns the supplier of a window store. */
    public static WindowBytesStoreSupplier of(BuiltInSuppliers.Windows plain) {
        return new Windows(plain);
    }

    /** Returns the supplier of a session store. */
    public static SessionBytesStoreSupplier of(BuiltInSuppliers.Sessions plain) {
        return new Sessions(plain);
    }

    private static final class KeyValues extends Marked<KeyValueStore<Bytes, byte[]>, BuiltInSuppliers.KeyValues>
            implements KeyValueBytesStoreSupplier {
        KeyValues(BuiltInSuppliers.KeyValues plain) {
            super(plain);
        }
    }

    private static final class Windows extends Marked<WindowStore<Bytes, byte[]>, BuiltInSuppliers.Windows>
            implements WindowBytesStoreSupplier {
        Windows(BuiltInSuppliers.Windows plain) {
            super(plain);
        }

        @Override
        public long segmentIntervalMs() {
            return plain.segmentIntervalMs();
        }

        @Override
        public long windowSize() {
            return plain.windowSize();
        }

        @Override
        public boolean retainDuplicates() {
            return plain.retainDuplicates();
        }

        @Override
        public long retentionPeriod() {
            return plain.retentionPeriod();
        }
    }

    private static final class Sessions extends Marked<SessionStore<Bytes, byte[]>, BuiltInSuppliers.Sessions>
            implements SessionBytesStoreSupplier {
        Sessions(BuiltInSuppliers.Sessions plain) {
            super(plain);
        }

        @Override
        public long segmentIntervalMs() {
            return plain.segmentIntervalMs();
        }

        @Override
        public long retentionPeriod() {
            return plain.retentionPeriod();
        }
    }
}
