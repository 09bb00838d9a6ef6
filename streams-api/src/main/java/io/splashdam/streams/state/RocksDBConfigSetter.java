package io.splashdam.streams.state;

import java.util.Map;
import org.rocksdb.Options;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the options of RocksDB; see the setting {@code rocksdb.config.setter}. Each store of each task has an
 * instance of its own.
 *
 * <p>The stores of a task are column families of one database. Options of a column family apply to the store alone.
 * Options of the database apply to all stores of the task, and the last store that sets one decides. The comparator and
 * atomic flushes cannot be changed, and options of the write-ahead log have no effect.
 */
public interface RocksDBConfigSetter {
    /** A logger for implementations. */
    Logger LOG = LoggerFactory.getLogger(RocksDBConfigSetter.class);

    /**
     * Changes the options of a store before it is opened.
     *
     * @param configs the settings of the application
     */
    void setConfig(String storeName, Options options, Map<String, Object> configs);

    /**
     * Closes the objects that {@link #setConfig} has created, but not the options. Called after the store has been
     * closed.
     */
    void close(String storeName, Options options);
}
