package io.splashdam.perf.compare.features;

/** Summarizes rows whose order does not count. */
record Checksum(long rows, long sum) {
    static final Checksum NONE = new Checksum(0, 0);

    Checksum plus(String row) {
        long hash = row.hashCode();
        // A plain sum of hash codes would not notice that two rows have exchanged a field.
        return new Checksum(rows + 1, sum + hash * hash);
    }
}
