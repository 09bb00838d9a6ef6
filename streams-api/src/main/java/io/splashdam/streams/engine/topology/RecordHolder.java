package io.splashdam.streams.engine.topology;

/** Marks the serde of a store whose values contain records, which the serde of another store has written. */
public interface RecordHolder {
    /** Returns the name of the store whose serde writes the values of the records. */
    String storeOfRecords();
}
