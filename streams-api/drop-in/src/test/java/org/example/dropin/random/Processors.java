package org.example.dropin.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    /** Forwards each value with the previous one of its key, and with stream time. */
    static final class Previous extends ContextualFixedKeyProcessor<String, String, String> {
        private final String storeName;

        Previous(String storeName) {
            this.storeName = storeName;
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore(storeName);
            String key = String.valueOf(record.key());
            String value =
                    store.get(key) + ">" + record.value() + "@" + context().currentStreamTimeMs();
            store.put(key, record.value());
            context().forward(record.withValue(Functions.text(value)));
        }
    }

    /** Forwards some records at once, and collects the others until the next punctuation. */
    static final class Collecting extends ContextualProcessor<String, String, String, String> {
        private final String storeName;
        private final boolean isByWallClock;
        private KeyValueStore<String, String> store;

        Collecting(String storeName, boolean isByWallClock) {
            this.storeName = storeName;
            this.isByWallClock = isByWallClock;
        }

        @Override
        public void init(ProcessorContext<String, String> context) {
            super.init(context);
            store = context.getStateStore(storeName);
            context.schedule(
                    Duration.ofMillis(isByWallClock ? 7 : 13),
                    isByWallClock ? PunctuationType.WALL_CLOCK_TIME : PunctuationType.STREAM_TIME,
                    this::release);
        }

        @Override
        public void process(Record<String, String> record) {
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

    /** Appends the key to a value. */
    static final class WithKey implements ValueTransformerWithKey<String, String, String> {
        @Override
        public void init(org.apache.kafka.streams.processor.ProcessorContext context) {}

        @Override
        public String transform(String key, String value) {
            return value == null ? null : Functions.text(value + key);
        }

        @Override
        public void close() {}
    }
}
