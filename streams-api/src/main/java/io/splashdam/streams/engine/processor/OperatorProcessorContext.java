package io.splashdam.streams.engine.processor;

import io.splashdam.state.store.Expiry;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Punctuations;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.StoreExpiry;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.stores.DirectStore;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.stores.StoreViews;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.internals.WindowSize;
import io.splashdam.streams.processor.Cancellable;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.Punctuator;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.processor.api.RecordMetadata;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** What a processor sees of its task. Owned by the task's thread; for those who show it to the user in another form, too. */
public final class OperatorProcessorContext implements ProcessorContext<Object, Object>, DirectStore.Caller {
    private final OperatorContext context;
    private final Output output;
    private final TaskProgress taskProgress;
    private final Map<String, StateStore> stores = new HashMap<>();
    private final List<StoreExpiry> expiring = new ArrayList<>();
    private final List<DirectStore> direct = new ArrayList<>();
    private long timestampMs;
    private boolean isInRecord;
    private boolean isInPunctuation;
    private @Nullable Headers headers;
    private @Nullable Origin origin;

    public OperatorProcessorContext(OperatorContext context) {
        this.context = context;
        this.output = context.output();
        this.taskProgress = context.progress();
    }

    /** The user's code is given this row. */
    public void begin(Row in) {
        isInRecord = true;
        origin = in.origin();
        timestampMs = in.timestampMs();
        for (int i = 0; i < direct.size(); i++) {
            direct.get(i).setCaller(this);
        }
        for (int i = 0; i < expiring.size(); i++) {
            expiring.get(i).advanceTo(in.timestampMs());
        }
    }

    /** Sets the headers of the current record, which the serdes of stores receive and may change. */
    void setHeaders(Headers current) {
        headers = current;
    }

    private void onLateVersion() {
        context.drops().addToMetric();
        Row in = new Row(Field.NULL, Field.NULL, timestampMs, List.of(), origin);
        context.drops()
                .reportLate(Cause.LATE, in, () -> ", older than the history of a versioned store", Cause.LATE::remedy);
    }

    private Headers currentHeaders() {
        return headers != null ? headers : new RecordHeaders();
    }

    void end() {
        headers = null;
        isInRecord = false;
        origin = null;
    }

    /** A commit begins: entries that are over leave the stores. */
    public void flush() {
        expiring.forEach(StoreExpiry::deleteExpired);
    }

    /** True when a commit would let something leave the stores. */
    public boolean watermark(long watermarkMs) {
        boolean isAnything = false;
        for (StoreExpiry each : expiring) {
            isAnything |= each.onWatermark(watermarkMs);
        }
        return isAnything;
    }

    @Override
    public <K, V> void forward(Record<K, V> record) {
        output.forward(row(record));
    }

    @Override
    public <K, V> void forward(Record<K, V> record, String childName) {
        int child = output.indexOf(childName);
        if (child < 0) {
            throw new StreamsException("Processor " + context.label(context.name()) + " has no child " + childName
                    + ", but " + output.children() + "; name the child with Named.as");
        }
        output.forward(row(record), child);
    }

    private Row row(Record<?, ?> record) {
        return new Row(
                Field.of(record.key()),
                Field.of(record.value()),
                record.timestamp(),
                List.of(record.headers().toArray()),
                origin);
    }

    @Override
    public File stateDir() {
        File directory = context.stateDir();
        if (!directory.mkdirs() && !directory.isDirectory()) {
            throw new StreamsException(
                    "The directory " + directory + " cannot be created; set state.dir to a writable directory");
        }
        return directory;
    }

    @Override
    public StreamsMetrics metrics() {
        return context.metrics();
    }

    @Override
    public String applicationId() {
        return context.applicationId();
    }

    @Override
    public Map<String, Object> appConfigs() {
        return context.shared("settings of processors", () -> ProcessorSettings.of(context.appConfigs()));
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        Map<String, Object> found = new HashMap<>();
        context.appConfigs().forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }

    @Override
    public Serde<?> keySerde() {
        return context.keySerde(null);
    }

    @Override
    public Serde<?> valueSerde() {
        return context.valueSerde(null);
    }

    @Override
    public TaskId taskId() {
        return TaskId.parse(context.taskId());
    }

    // As in Kafka Streams, the metadata of a punctuation has no topic.
    @SuppressWarnings("NullAway")
    @Override
    public Optional<RecordMetadata> recordMetadata() {
        if (origin != null) {
            return Optional.of(
                    new SourcePosition(origin.topic(), origin.partition().partition(), origin.offset()));
        }
        return isInRecord || isInPunctuation ? Optional.of(new SourcePosition(null, -1, -1)) : Optional.empty();
    }

    private LongConsumer punctuation(Punctuator callback) {
        return nowMs -> {
            isInPunctuation = true;
            try {
                callback.punctuate(nowMs);
            } finally {
                isInPunctuation = false;
            }
        };
    }

    @Override
    @SuppressWarnings("unchecked") // the caller names the kind of store that the topology has
    public <S extends StateStore> S getStateStore(String name) {
        return (S) stores.computeIfAbsent(name, any -> {
            SharedStore shared = context.sharedStore(name);
            Codec<?> keys = Codecs.withCurrentHeaders(context.storeKeyCodec(name), this::currentHeaders);
            Codec<?> values = Codecs.withCurrentHeaders(context.storeValueCodec(name), this::currentHeaders);
            WindowSize windowSize = context.storeWindowSize(name);
            return shared != null
                    ? StoreViews.ofShared(shared, keys, values, windowSize)
                    : StoreViews.of(store(name), keys, values, windowSize, this::onLateVersion);
        });
    }

    private RawStore store(String name) {
        RawStore store = context.store(name);
        if (store.external() instanceof DirectStore own) {
            direct.add(own);
            own.setCaller(this);
        }
        Expiry expiry = store.expiry();
        if (expiry != null) {
            expiring.add(new StoreExpiry(context, store, expiry));
        }
        return store;
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback) {
        Punctuations punctuations = context.punctuations();
        Punctuations.Scheduled scheduled = type == PunctuationType.STREAM_TIME
                ? punctuations.byStreamTime(context.name(), interval.toMillis(), punctuation(callback))
                : punctuations.byWallClock(
                        context.name(), taskProgress.wallClockMs(), interval.toMillis(), punctuation(callback));
        return scheduled::cancel;
    }

    @Override
    public Cancellable schedule(Instant startTime, Duration interval, PunctuationType type, Punctuator callback) {
        Punctuations punctuations = context.punctuations();
        long firstMs = startTime.toEpochMilli();
        Punctuations.Scheduled scheduled = type == PunctuationType.STREAM_TIME
                ? punctuations.byStreamTimeFrom(context.name(), firstMs, interval.toMillis(), punctuation(callback))
                : punctuations.byWallClockFrom(context.name(), firstMs, interval.toMillis(), punctuation(callback));
        return scheduled::cancel;
    }

    @Override
    public void commit() {
        taskProgress.requestCommit();
    }

    @Override
    public long currentSystemTimeMs() {
        return taskProgress.wallClockMs();
    }

    @Override
    public long currentStreamTimeMs() {
        return taskProgress.streamTimeMs(context.name());
    }

    @Override
    public long currentTimestampMs() {
        return isInRecord ? timestampMs : currentStreamTimeMs();
    }
}
