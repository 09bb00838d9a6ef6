package io.splashdam.streams.processor.api;

/**
 * Processes records without changing their keys, so that no repartitioning is required afterwards. Each task has its
 * own processor, which only its thread calls.
 */
@FunctionalInterface
public interface FixedKeyProcessor<KIn, VIn, VOut> {

    /** Called once, before the first record. */
    default void init(FixedKeyProcessorContext<KIn, VOut> context) {}

    /** Processes a record. */
    void process(FixedKeyRecord<KIn, VIn> record);

    /** Called once, when the task is closed. */
    default void close() {}
}
