package io.splashdam.streams.kstream;

/**
 * Joins a record with a row of a global table, and also receives both keys. Several stream threads may call it at the
 * same time.
 */
@FunctionalInterface
public interface ValueJoinerWithStreamAndMappedKey<K, L, V1, V2, R> {

    /**
     * Returns the joined value. It must not change the keys. In a left join, the table's key and value may be null.
     */
    R apply(K streamKey, L tableKey, V1 streamValue, V2 tableValue);
}
