package io.splashdam.streams.processor.api;

/** Creates records for tests of a {@link FixedKeyProcessor}, and for the engine. */
public final class InternalFixedKeyRecordFactory {
    private InternalFixedKeyRecordFactory() {}

    /** Returns a record with the same content. */
    public static <K, V> FixedKeyRecord<K, V> create(Record<K, V> record) {
        return new FixedKeyRecord<>(record);
    }
}
