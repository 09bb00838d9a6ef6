package io.splashdam.streams.engine.time;

import io.splashdam.streams.kstream.EmitStrategy;

/** Implements {@link EmitStrategy}. */
public enum Emit implements EmitStrategy {
    ON_WINDOW_UPDATE,
    ON_WINDOW_CLOSE;

    /** Returns the constant for a strategy. */
    public static Emit of(EmitStrategy strategy) {
        return strategy.type() == StrategyType.ON_WINDOW_CLOSE ? ON_WINDOW_CLOSE : ON_WINDOW_UPDATE;
    }

    @Override
    public StrategyType type() {
        return this == ON_WINDOW_CLOSE ? StrategyType.ON_WINDOW_CLOSE : StrategyType.ON_WINDOW_UPDATE;
    }
}
