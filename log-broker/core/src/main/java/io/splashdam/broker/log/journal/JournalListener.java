package io.splashdam.broker.log.journal;

/** Receives the events of the journal. Called on the flush thread. */
public interface JournalListener {
    /** Ignores all events. */
    JournalListener NONE = (inlineBytes, referencedBytes, forces) -> {};

    /** Called before an entry is written and forced, together with the segments that it refers to. */
    default void onForce() {}

    /**
     * Called when an entry is durable.
     *
     * @param inlineBytes the size of the batches in the entry
     * @param referencedBytes the size of the batches that the entry refers to
     * @param forces the number of forces, of the journal and of segments
     */
    void onCommitted(long inlineBytes, long referencedBytes, int forces);
}
