package io.splashdam.streams.processor.api;

/** Gives a {@link Processor} access to its task. Must be used by the task's thread only. */
public interface ProcessorContext<KForward, VForward> extends ProcessingContext {

    /** Forwards a record to all children. */
    <K extends KForward, V extends VForward> void forward(Record<K, V> record);

    /** Forwards a record to the child with this name. Throws a {@code StreamsException} if there is none. */
    <K extends KForward, V extends VForward> void forward(Record<K, V> record, String childName);
}
