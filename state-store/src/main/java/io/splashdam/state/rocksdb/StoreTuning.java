package io.splashdam.state.rocksdb;

import org.rocksdb.Options;

/**
 * Lets an application change the options of RocksDB for one store. Called by the threads that open and close the
 * database.
 */
public interface StoreTuning {
    /** Changes the options before the database is opened. */
    void setConfig(String store, Options options);

    /** Releases what {@link #setConfig} has created, after the database has been closed. */
    void close(String store, Options options);
}
