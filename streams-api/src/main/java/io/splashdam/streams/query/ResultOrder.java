package io.splashdam.streams.query;

/** Specifies the order of a result within each partition. Keys are compared as serialized, unsigned bytes. */
public enum ResultOrder {
    /** The store chooses the order. */
    ANY,
    /** The smallest key or timestamp comes first. */
    ASCENDING,
    /** The largest key or timestamp comes first. */
    DESCENDING
}
