package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.serde.Codec;

/**
 * Describes how a source reads the records of a topic, or how a sink writes them. Owned by the task's thread, because a
 * codec holds the headers of its current record.
 *
 * @param hasChanges true if the values are changes of a table; see {@link ChangeCodec}
 */
record RecordFormat(Codec<?> key, Codec<?> value, boolean hasChanges) {

    /** Returns false if an exchange keeps only whether there is a value, because no operator reads it. */
    boolean hasValues() {
        return value != OmittedValueSerde.INSTANCE;
    }

    boolean usesHeaders() {
        return key.usesHeaders() || value.usesHeaders();
    }
}
