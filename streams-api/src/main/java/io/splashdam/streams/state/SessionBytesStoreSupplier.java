package io.splashdam.streams.state;

import org.apache.kafka.common.utils.Bytes;

/** Describes a session store. */
public interface SessionBytesStoreSupplier extends StoreSupplier<SessionStore<Bytes, byte[]>> {

    /** Returns the length of a segment in milliseconds. */
    long segmentIntervalMs();

    /** Returns how long entries are kept, in milliseconds of stream time. */
    long retentionPeriod();
}
