package io.splashdam.streams.state;

/** Describes a versioned store (KIP-889). */
public interface VersionedBytesStoreSupplier extends KeyValueBytesStoreSupplier {

    /** Returns how long old versions can be queried and written, in milliseconds of stream time. */
    long historyRetentionMs();
}
