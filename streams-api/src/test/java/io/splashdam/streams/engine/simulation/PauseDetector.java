package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Forwards each record with the previous time of its key, and reports by a punctuation when a key has paused. */
final class PauseDetector implements Processor<String, String, String, String> {
    private static final long PAUSE_MS = 1_000;

    private final String storeName;
    private final Duration interval;
    private ProcessorContext<String, String> context;
    private KeyValueStore<String, String> lastTimes;

    PauseDetector(String storeName, Duration interval) {
        this.storeName = storeName;
        this.interval = interval;
    }

    @Override
    public void init(ProcessorContext<String, String> processorContext) {
        context = processorContext;
        lastTimes = context.getStateStore(storeName);
        context.schedule(interval, PunctuationType.STREAM_TIME, this::reportPauses);
    }

    @Override
    public void process(Record<String, String> record) {
        String before = lastTimes.get(record.key());
        lastTimes.put(record.key(), Long.toString(record.timestamp()));
        context.forward(record.withValue(Values.combine(record.value(), before)));
    }

    private void reportPauses(long timeMs) {
        List<KeyValue<String, String>> all = new ArrayList<>();
        try (KeyValueIterator<String, String> rows = lastTimes.all()) {
            rows.forEachRemaining(all::add);
        }
        for (KeyValue<String, String> row : all) {
            if (Long.parseLong(row.value) + PAUSE_MS < timeMs) {
                lastTimes.delete(row.key);
                context.forward(new Record<>(row.key, "paused" + row.value, timeMs));
            }
        }
    }
}
