package io.splashdam.streams.processor;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.testing.MockSource;
import io.splashdam.streams.processor.api.RecordMetadata;
import io.splashdam.streams.test.MockTask;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Records what a transformer does, for unit tests without a topology. The topic, partition, offset and timestamp must
 * be set before they are read. Must be used by the test's thread only.
 *
 * @deprecated use {@link io.splashdam.streams.processor.api.MockProcessorContext}
 */
@Deprecated
public class MockProcessorContext extends MockTask implements ProcessorContext {
    private final List<CapturedPunctuator> punctuators = new ArrayList<>();
    private final List<CapturedForward> forwards = new ArrayList<>();
    private @Nullable String topic;
    private @Nullable Integer partition;
    private @Nullable Long offset;
    private @Nullable Long timestamp;
    private @Nullable Headers headers;

    /** Creates a context with an empty application id, the task 0_0 and no state directory. */
    public MockProcessorContext() {
        this(emptyApplicationId());
    }

    /** Creates a context with the settings of an application. No setting is required. */
    public MockProcessorContext(Properties config) {
        this(config, new TaskId(0, 0), null);
    }

    /** Creates a context with settings, a task and a directory for persistent stores, which may be null. */
    public MockProcessorContext(Properties config, TaskId taskId, @Nullable File stateDir) {
        super(config, taskId, stateDir);
    }

    /** Sets everything that is known about the current record. */
    public void setRecordMetadata(String topic, int partition, long offset, @Nullable Headers headers, long timestamp) {
        this.topic = topic;
        this.partition = partition;
        this.offset = offset;
        this.headers = headers;
        this.timestamp = timestamp;
    }

    /** Sets the topic of the current record. */
    public void setTopic(String topic) {
        this.topic = topic;
    }

    @Override
    public String topic() {
        return required(topic, "Topic", "setRecordMetadata() or setTopic()");
    }

    /** Sets the partition of the current record. */
    public void setPartition(int partition) {
        this.partition = partition;
    }

    @Override
    public int partition() {
        return required(partition, "Partition", "setRecordMetadata() or setPartition()");
    }

    /** Sets the offset of the current record. */
    public void setOffset(long offset) {
        this.offset = offset;
    }

    @Override
    public long offset() {
        return required(offset, "Offset", "setRecordMetadata() or setOffset()");
    }

    /** Sets the timestamp of the current record. */
    public void setRecordTimestamp(long timestamp) {
        this.timestamp = timestamp;
    }

    @Override
    public long timestamp() {
        return required(timestamp, "Timestamp", "setRecordMetadata() or setRecordTimestamp()");
    }

    /** Sets the headers of the current record. */
    public void setHeaders(Headers headers) {
        this.headers = headers;
    }

    /** Returns the headers, or null if none have been set. */
    @SuppressWarnings("NullAway")
    @Override
    public Headers headers() {
        return headers;
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return topic == null || partition == null || offset == null
                ? Optional.empty()
                : Optional.of(new MockSource(topic, partition, offset));
    }

    @Override
    public void register(StateStore store, @Nullable StateRestoreCallback stateRestoreCallback) {
        addStateStore(store);
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback) {
        return capture(new CapturedPunctuator(null, interval, type, callback));
    }

    @Override
    public Cancellable schedule(Instant startTime, Duration interval, PunctuationType type, Punctuator callback) {
        return capture(new CapturedPunctuator(startTime, interval, type, callback));
    }

    private Cancellable capture(CapturedPunctuator captured) {
        if (captured.getIntervalMs() < 1) {
            throw new IllegalArgumentException(
                    "The punctuation interval is " + captured.getIntervalMs() + " ms; use at least 1 ms");
        }
        if (captured.startTime != null && captured.startTime.isBefore(Instant.EPOCH)) {
            throw new IllegalArgumentException(
                    "Punctuations cannot start at " + captured.startTime + "; use a time since 1970");
        }
        punctuators.add(captured);
        return captured::cancel;
    }

    /** Returns a copy of the list of all scheduled punctuators, including cancelled ones. */
    public List<CapturedPunctuator> scheduledPunctuators() {
        return new ArrayList<>(punctuators);
    }

    /** Forgets the forwarded records. */
    public void resetForwards() {
        forwards.clear();
    }

    @Override
    public <K, V> void forward(@Nullable K key, @Nullable V value) {
        forward(key, value, To.all());
    }

    @Override
    public <K, V> void forward(@Nullable K key, @Nullable V value, To to) {
        long timestampMs = to.timestamp == -1 && timestamp != null ? timestamp : to.timestamp;
        forwards.add(new CapturedForward(KeyValue.pair(key, value), to.childName, timestampMs, headers));
    }

    /** Returns a copy of the list of forwarded records. */
    public List<CapturedForward> forwarded() {
        return new ArrayList<>(forwards);
    }

    /** Returns the records that were forwarded to this child or to all children. */
    public List<CapturedForward> forwarded(String childName) {
        List<CapturedForward> found = new ArrayList<>(forwards);
        found.removeIf(each -> each.childName != null && !each.childName.equals(childName));
        return found;
    }

    /** Holds the arguments of a call of {@code schedule}. The test calls the punctuator itself. */
    public static class CapturedPunctuator {
        private final @Nullable Instant startTime;
        private final Duration interval;
        private final PunctuationType type;
        private final Punctuator punctuator;
        private boolean isCancelled;

        private CapturedPunctuator(
                @Nullable Instant startTime, Duration interval, PunctuationType type, Punctuator punctuator) {
            this.startTime = startTime;
            this.interval = interval;
            this.type = type;
            this.punctuator = punctuator;
        }

        /** Returns the time of the first call, or null if none was given. */
        public @Nullable Instant getStartTime() {
            return startTime;
        }

        /** Returns the interval in milliseconds. */
        public long getIntervalMs() {
            return interval.toMillis();
        }

        /** Returns the kind of time. */
        public PunctuationType getType() {
            return type;
        }

        /** Returns the callback. */
        public Punctuator getPunctuator() {
            return punctuator;
        }

        /** Marks the punctuator as cancelled. */
        public void cancel() {
            isCancelled = true;
        }

        /** Returns true if it has been cancelled. */
        public boolean cancelled() {
            return isCancelled;
        }
    }

    /** Holds a forwarded record. */
    public static class CapturedForward {
        private final KeyValue<?, ?> keyValue;
        private final @Nullable String childName;
        private final long timestamp;
        private final @Nullable Headers headers;

        private CapturedForward(
                KeyValue<?, ?> keyValue, @Nullable String childName, long timestamp, @Nullable Headers headers) {
            this.keyValue = keyValue;
            this.childName = childName;
            this.timestamp = timestamp;
            this.headers = headers;
        }

        /** Returns the name of the child, or null if the record went to all children. */
        public @Nullable String childName() {
            return childName;
        }

        /** Returns the timestamp in milliseconds since 1970, or -1 if none was set. */
        public long timestamp() {
            return timestamp;
        }

        /** Returns the key and the value. The type is raw, as in Kafka Streams. */
        @SuppressWarnings("rawtypes")
        public KeyValue keyValue() {
            return keyValue;
        }

        /** Returns the headers that the context had, or null. */
        public @Nullable Headers headers() {
            return headers;
        }

        @Override
        public String toString() {
            return "CapturedForward{childName='" + childName + "', timestamp=" + timestamp + ", keyValue=" + keyValue
                    + "}";
        }
    }
}
