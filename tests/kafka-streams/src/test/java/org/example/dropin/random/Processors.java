package org.example.dropin.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.ValueTransformerWithKey;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;

/** Holds the processors of the random topologies. */
final class Processors {
    private Processors() {}

    /** Forwards each value with the previous one of its key. */
    static final class Previous extends ContextualFixedKeyProcessor<String, String, String> {
        private final String storeName;
        private final Functions.Recorder recorder;

        Previous(String storeName, Functions.Recorder recorder) {
            this.storeName = storeName;
            this.recorder = recorder;
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore(storeName);
            String key = String.valueOf(record.key());
            recorder.add(key, record.value(), context().currentStreamTimeMs());
            String value = store.get(key) + ">" + record.value();
            store.put(key, record.value());
            context().forward(record.withValue(Functions.text(value)));
        }
    }

    /** Forwards some records at once, and collects the others until the next punctuation. */
    static final class Collecting extends ContextualProcessor<String, String, String, String> {
        private final String storeName;
        private final PunctuationType punctuation;
        private final Functions.Recorder recorder;
        private KeyValueStore<String, String> store;

        /** @param punctuation null for none */
        Collecting(String storeName, PunctuationType punctuation, Functions.Recorder recorder) {
            this.storeName = storeName;
            this.punctuation = punctuation;
            this.recorder = recorder;
        }

        @Override
        public void init(ProcessorContext<String, String> context) {
            super.init(context);
            store = context.getStateStore(storeName);
            if (punctuation != null) {
                int intervalMs = punctuation == PunctuationType.WALL_CLOCK_TIME ? 7 : 13;
                context.schedule(Duration.ofMillis(intervalMs), punctuation, this::release);
            }
        }

        @Override
        public void process(Record<String, String> record) {
            recorder.add(record.key(), record.value());
            if (record.key() == null || Functions.hash(record.value(), 0, 2) == 0) {
                context().forward(record.withTimestamp(record.timestamp() + 1));
            } else {
                store.put(record.key(), record.value());
            }
        }

        private void release(long timeMs) {
            List<KeyValue<String, String>> all = new ArrayList<>();
            try (KeyValueIterator<String, String> entries = store.all()) {
                entries.forEachRemaining(all::add);
            }
            for (KeyValue<String, String> entry : all) {
                store.delete(entry.key);
                context().forward(new Record<>(entry.key, entry.value, timeMs));
            }
        }
    }

    /** Removes the headers of each record. */
    static final class WithoutHeaders extends ContextualFixedKeyProcessor<String, String, String> {
        @Override
        public void process(FixedKeyRecord<String, String> record) {
            context().forward(record.withHeaders(new RecordHeaders()));
        }
    }

    /** Appends the key to a value. */
    record WithKey(Functions.Recorder recorder) implements ValueTransformerWithKey<String, String, String> {
        @Override
        public void init(org.apache.kafka.streams.processor.ProcessorContext context) {}

        @Override
        public String transform(String key, String value) {
            recorder.add(key, value);
            return value == null ? null : Functions.text(value + key);
        }

        @Override
        public void close() {}
    }
}
