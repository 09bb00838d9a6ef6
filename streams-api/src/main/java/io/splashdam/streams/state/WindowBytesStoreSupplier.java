package io.splashdam.streams.state;

import org.apache.kafka.common.utils.Bytes;

/** Describes a window store. */
public interface WindowBytesStoreSupplier extends StoreSupplier<WindowStore<Bytes, byte[]>> {

    /** Returns the length of a segment in milliseconds. */
    long segmentIntervalMs();

    /** Returns how long entries are kept, in milliseconds of stream time. */
    long retentionPeriod();

    /** Returns the size of a window in milliseconds. */
    long windowSize();

    /** Returns true if a key may have several values in one window. */
    boolean retainDuplicates();
}
