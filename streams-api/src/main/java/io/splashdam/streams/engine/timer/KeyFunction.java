package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;

/** Reacts to the records and timers of a key. Keys, states and results are objects of the application. Each task has its own instance. */
public interface KeyFunction {
    /**
     * @param value null only if the operator {@linkplain TimerOperator.Config#acceptsNull accepts} that
     * @param isLate true if the function has got a later record or timer of any key
     */
    void onRecord(Field value, boolean isLate, KeyCall key);

    void onTimer(Timer timer, KeyCall key);

    /** Returns false if a late record still has the right results, so that it need not be reported. */
    default boolean suffersFromLate(Field value, long timestampMs) {
        return true;
    }

    /** Returns false if most records read neither the stored state nor the timers of their key. */
    default boolean readsStoresForEachRecord() {
        return true;
    }

    /** Returns false if the function keeps everything in its timers, so that the states need not be read ahead. */
    default boolean hasState() {
        return true;
    }

    /** Returns true if a timer is known to stand for a result. */
    default boolean hasResult(Timer timer) {
        return false;
    }

    /** Returns false if the end of the input need not advance the time to a timer. */
    default boolean isDueAtEnd(Timer timer) {
        return true;
    }

    /** Returns false if the timers that timers set come to an end when the input has ended. */
    default boolean mayRepeatTimers() {
        return true;
    }
}
