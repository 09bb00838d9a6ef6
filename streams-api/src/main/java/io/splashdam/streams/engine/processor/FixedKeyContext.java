package io.splashdam.streams.engine.processor;

import io.splashdam.streams.processor.api.FixedKeyProcessorContext;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;

/** Adapts the context of a processor for a processor that cannot change keys. */
final class FixedKeyContext extends DelegatingContext implements FixedKeyProcessorContext<Object, Object> {
    private final ProcessorContext<Object, Object> context;

    FixedKeyContext(ProcessorContext<Object, Object> context) {
        super(context);
        this.context = context;
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record) {
        context.forward(plain(record));
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record, String childName) {
        context.forward(plain(record), childName);
    }

    private static <K, V> Record<K, V> plain(FixedKeyRecord<K, V> record) {
        return new Record<>(record.key(), record.value(), record.timestamp(), record.headers());
    }
}
