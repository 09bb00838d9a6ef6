package io.splashdam.streams.processor.api;

/**
 * Processes records with access to state stores and punctuations. Each task has its own processor, which only its
 * thread calls.
 */
@FunctionalInterface
public interface Processor<KIn, VIn, KOut, VOut> {

    /** Called once, before the first record. */
    default void init(ProcessorContext<KOut, VOut> context) {}

    /** Processes a record. */
    void process(Record<KIn, VIn> record);

    /** Called once, when the task is closed. */
    default void close() {}
}
