package io.splashdam.streams.processor.api;

/** Gives a {@link FixedKeyProcessor} access to its task. Must be used by the task's thread only. */
public interface FixedKeyProcessorContext<KForward, VForward> extends ProcessingContext {

    /** Forwards a record to all children. */
    <K extends KForward, V extends VForward> void forward(FixedKeyRecord<K, V> record);

    /** Forwards a record to the child with this name. Throws a {@code StreamsException} if there is none. */
    <K extends KForward, V extends VForward> void forward(FixedKeyRecord<K, V> record, String childName);
}
