package org.example.dropin.random;

/**
 * Says how much of a stream or table Kafka Streams defines on a broker, where tasks interleave and caches are flushed
 * by the clock. Later constants define more. The test driver defines the order of everything.
 */
enum Defined {
    /** Only the last value of each key of a table. */
    LAST_VALUES,

    /** The records of a stream, but not their order. */
    RECORDS,

    /** What a lookup in a table finds at each record of its task, but not which changes its cache forwards. */
    LOOKUPS,

    /** The records of each task and their order. All records of a key are in one task. */
    ORDER;

    boolean isAtLeast(Defined other) {
        return compareTo(other) >= 0;
    }

    Defined atMost(Defined other) {
        return isAtLeast(other) ? other : this;
    }
}
