package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.KeyValueStore;
import java.time.Duration;
import java.util.Objects;

/** Forwards each record, and marks its value if it arrives after a later punctuation, or before one that is overdue. */
final class TimerCheck implements Processor<String, String, String, String> {
    static final String STORE = "timers";

    private static final String LAST = "last";

    private final long maxLagMs;
    private ProcessorContext<String, String> context;
    private KeyValueStore<String, Long> store;

    /** @param maxLagMs how far the last punctuation may be behind the timestamp of a record */
    TimerCheck(long maxLagMs) {
        this.maxLagMs = maxLagMs;
    }

    @Override
    public void init(ProcessorContext<String, String> processorContext) {
        context = processorContext;
        store = context.getStateStore(STORE);
        context.schedule(
                Duration.ofMillis(RandomInput.TICK_MS), PunctuationType.STREAM_TIME, timeMs -> store.put(LAST, timeMs));
    }

    @Override
    public void process(Record<String, String> record) {
        long lastMs = Objects.requireNonNullElse(store.get(LAST), 0L);
        boolean isInTime = lastMs <= record.timestamp() && record.timestamp() - lastMs <= maxLagMs;
        context.forward(isInTime ? record : record.withValue(record.value() + " after the punctuation at " + lastMs));
    }
}
