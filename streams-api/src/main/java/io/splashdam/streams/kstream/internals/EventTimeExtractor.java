package io.splashdam.streams.kstream.internals;

import io.splashdam.streams.processor.TimestampExtractor;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Implements {@code Consumed.withEventTime}. Thread-safe. */
public final class EventTimeExtractor implements TimestampExtractor {
    private final Function<Object, @Nullable Instant> time;

    /** Null once it has been examined. Neither field is final, so neither is a part of the fingerprint of a pipeline. */
    private @Nullable FunctionCall call;

    private Optional<FunctionCall.Accessor> accessor = Optional.empty();

    /** @param call the call with which the program has passed the function */
    @SuppressWarnings("unchecked")
    public EventTimeExtractor(Function<?, @Nullable Instant> time, FunctionCall call) {
        this.time = (Function<Object, @Nullable Instant>) time;
        this.call = call;
    }

    @Override
    public long extract(ConsumerRecord<Object, Object> record, long partitionTimeMs) {
        return timeMs(record.value(), partitionTimeMs);
    }

    /** Returns the timestamp for the value of a record. */
    public long timeMs(@Nullable Object value, long partitionTimeMs) {
        return value == null ? Math.max(0, partitionTimeMs) : EventTimes.toTimestamp(time.apply(value), value);
    }

    /** Returns the accessor that has the time, unless the function may do more than to call it. */
    public synchronized Optional<FunctionCall.Accessor> accessor() {
        if (call != null) {
            accessor = call.accessor();
            call = null;
        }
        return accessor;
    }
}
