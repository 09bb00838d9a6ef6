package io.splashdam.streams;

/** Specifies where the stores of an application are kept: the values of {@code default.dsl.store}. */
public enum StoreKind {
    /** On disk: state may be larger than memory, and a restart replays only the tail. */
    ROCKSDB,

    /** On the heap: a restart replays the whole changelog. */
    IN_MEMORY
}
