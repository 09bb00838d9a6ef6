package io.splashdam.streams.processor.api;

import io.splashdam.streams.engine.testing.MockSource;
import io.splashdam.streams.processor.Cancellable;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.Punctuator;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.test.MockTask;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Records what a processor does, for unit tests without a topology. Must be used by the test's thread only.
 *
 * <pre>{@code
 * MockProcessorContext<String, Long> context = new MockProcessorContext<>();
 * KeyValueStore<String, Long> store = builder.build();
 * store.init(context.getStateStoreContext(), store);
 * processor.init(context);
 * processor.process(new Record<>("a", "b", 0));
 * assertThat(context.forwarded()).hasSize(1);
 * }</pre>
 */
public class MockProcessorContext<KForward, VForward> extends MockTask implements ProcessorContext<KForward, VForward> {
    private final List<CapturedPunctuator> punctuators = new ArrayList<>();
    private final List<CapturedForward<? extends KForward, ? extends VForward>> forwards = new ArrayList<>();
    private @Nullable RecordMetadata recordMetadata;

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

    /**
     * Returns the directory that the constructor has received. Throws a {@link NullPointerException} if there is none.
     */
    @Override
    public File stateDir() {
        return Objects.requireNonNull(
                super.stateDir(),
                "This context has no stateDir; pass one to its constructor, or use an in-memory store");
    }

    /** Sets the source of the current record. */
    public void setRecordMetadata(String topic, int partition, long offset) {
        recordMetadata = new MockSource(topic, partition, offset);
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return Optional.ofNullable(recordMetadata);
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
    public <K extends KForward, V extends VForward> void forward(Record<K, V> record) {
        forward(record, null);
    }

    @Override
    public <K extends KForward, V extends VForward> void forward(Record<K, V> record, @Nullable String childName) {
        forwards.add(new CapturedForward<>(record, Optional.ofNullable(childName)));
    }

    /** Returns a copy of the list of forwarded records. */
    public List<CapturedForward<? extends KForward, ? extends VForward>> forwarded() {
        return new ArrayList<>(forwards);
    }

    /** Returns the records that were forwarded to this child or to all children. */
    public List<CapturedForward<? extends KForward, ? extends VForward>> forwarded(String childName) {
        List<CapturedForward<? extends KForward, ? extends VForward>> found = new ArrayList<>(forwards);
        found.removeIf(each -> !each.childName().orElse(childName).equals(childName));
        return found;
    }

    /** Holds the arguments of a call of {@code schedule}. The test calls the punctuator itself. */
    public static final class CapturedPunctuator {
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

        /** Returns the interval. */
        public Duration getInterval() {
            return interval;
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

    /** Holds a forwarded record. Immutable. */
    public static final class CapturedForward<K, V> {
        private final Record<K, V> record;
        private final Optional<String> childName;

        /** Describes a record for all children. */
        public CapturedForward(Record<K, V> record) {
            this(record, Optional.empty());
        }

        /** Describes a record for one child, or for all if the name is empty. */
        public CapturedForward(Record<K, V> record, Optional<String> childName) {
            this.record = Objects.requireNonNull(record);
            this.childName = Objects.requireNonNull(childName);
        }

        /** Returns the name of the child. It is empty if the record went to all children. */
        public Optional<String> childName() {
            return childName;
        }

        /** Returns the record. */
        public Record<K, V> record() {
            return record;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof CapturedForward<?, ?> that
                    && record.equals(that.record)
                    && childName.equals(that.childName);
        }

        @Override
        public int hashCode() {
            return Objects.hash(record, childName);
        }

        @Override
        public String toString() {
            return "CapturedForward{record=" + record + ", childName=" + childName + "}";
        }
    }
}
