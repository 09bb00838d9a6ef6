package io.splashdam.perf.compare.pipeline;

/** Lists the places in which Flink can keep its state. */
enum FlinkState {
    HEAP("hashmap", "on the heap"),
    ROCKSDB("rocksdb", "in RocksDB");

    /** The value of {@code state.backend.type}. */
    final String backend;

    /** Completes the words "with state". */
    final String place;

    FlinkState(String backend, String place) {
        this.backend = backend;
        this.place = place;
    }
}
