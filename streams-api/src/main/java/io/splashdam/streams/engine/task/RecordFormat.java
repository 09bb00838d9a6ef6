package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.serde.Codec;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a source reads the records of a topic, or how a sink writes them. Owned by the task's thread, because a
 * codec holds the headers of its current record.
 *
 * @param changes null unless the values are changes of a table
 */
record RecordFormat(Codec<?> key, Codec<?> value, @Nullable ChangeCodec changes) {
    static RecordFormat of(Codec<?> key, Codec<?> value, boolean hasChanges) {
        return new RecordFormat(key, value, hasChanges ? new ChangeCodec(value) : null);
    }

    boolean hasChanges() {
        return changes != null;
    }

    /** Returns the codec for the whole value of a record, which may be a change. */
    Codec<?> recordValue() {
        return changes != null ? changes : value;
    }

    /** Returns false if an exchange keeps only whether there is a value, because no operator reads it. */
    boolean hasValues() {
        return value != OmittedValueSerde.INSTANCE;
    }

    boolean usesHeaders() {
        return key.usesHeaders() || value.usesHeaders();
    }
}
