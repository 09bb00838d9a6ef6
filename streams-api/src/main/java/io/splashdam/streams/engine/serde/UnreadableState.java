package io.splashdam.streams.engine.serde;

import io.splashdam.streams.engine.remedy.Remedy;
import org.apache.kafka.common.errors.SerializationException;

/**
 * Thrown when a serde cannot read what a store contains. The record that is being processed is not the cause, so no
 * exception handler may skip it.
 */
public final class UnreadableState extends SerializationException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception for a store, with the one that its serde has thrown. */
    public UnreadableState(String store, Exception cause) {
        super(
                "The store " + store + " contains an entry that its serde cannot read (" + cause
                        + "). Let the serde read the old format too, or process the input again with "
                        + Remedy.START_AGAIN + " (with "
                        + Remedy.setting("deserialization.exception.handler", "continue")
                        + " if the input of a table has a bad row)",
                cause);
    }
}
