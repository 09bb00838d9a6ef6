package io.splashdam.streams.kstream;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Gives a function of {@link KGroupedStream#process} the state and the timers of one key. Its changes and results take effect when the
 * function returns, and are discarded if it throws. Kafka Streams does not have this interface; it resembles the context of Flink's {@code
 * KeyedProcessFunction}, with the named timers of Beam.
 *
 * <p>Valid only during the call, and only on its thread. No argument may be null, unless that is mentioned.
 *
 * @param <K> the type of the keys
 * @param <S> the type of the state
 * @param <R> the type of the results
 */
public interface KeyContext<K, S, R> {
    K key();

    /** Returns the timestamp of the record, or the time of the timer. For a wall-clock timer, it returns the present event time. */
    Instant eventTime();

    /** Returns the time of the wall clock, which a test driver controls. */
    Instant wallClockTime();

    /** Returns the state of the key, or null if it has none. Changes of a mutable state are stored too. */
    @Nullable
    S state();

    /** Replaces the state of the key. Null deletes it. The state is kept until then. */
    void setState(@Nullable S state);

    /** Forwards a result with the key and the {@link #eventTime}. */
    void emit(R result);

    /**
     * Sets a timer that fires when event time has passed {@code time}, and so after all records up to that time. It replaces any timer of
     * this key with the same name. A time before {@link #eventTime} counts as that time.
     */
    void setTimer(String name, Instant time);

    /**
     * Sets a timer that fires when the wall clock has reached {@code time}. After a start, it fires only when the input that has arrived during
     * the stop has been processed. Its results depend on timing, so a recalculation does not repeat them.
     */
    void setWallClockTimer(String name, Instant time);

    /** Returns the time of a pending timer of this key, or null if there is none with this name. */
    @Nullable
    Instant timer(String name);

    /** Cancels a timer of this key. Does nothing if there is none with this name. */
    void cancelTimer(String name);
}
