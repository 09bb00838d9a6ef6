package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.kstream.KeyContext;

/** Reacts to the records and timers of a key. Keys, states and results are objects of the application. Each task has its own instance. */
public interface KeyFunction {
    /**
     * @param value null only if the operator {@linkplain TimerOperator.Config#acceptsNull accepts} that
     * @param isLate true if the function has got a later record or timer of any key
     */
    void onRecord(Field value, boolean isLate, KeyContext<Object, Object, Object> key);

    void onTimer(String name, KeyContext<Object, Object, Object> key);
}
