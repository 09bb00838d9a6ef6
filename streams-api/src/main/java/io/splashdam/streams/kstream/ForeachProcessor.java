package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.Record;

/** A processor that calls an action for each record and forwards nothing. */
public class ForeachProcessor<K, V> implements Processor<K, V, Void, Void> {
    private final ForeachAction<K, V> action;

    /** Creates a processor. */
    public ForeachProcessor(ForeachAction<K, V> action) {
        this.action = action;
    }

    // The action receives null if the record contains it.
    @SuppressWarnings("NullAway")
    @Override
    public void process(Record<K, V> record) {
        action.apply(record.key(), record.value());
    }
}
