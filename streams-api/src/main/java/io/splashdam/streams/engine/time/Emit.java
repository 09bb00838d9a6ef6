package io.splashdam.streams.engine.time;

import io.splashdam.streams.kstream.EmitStrategy;

/** Specifies when a windowed aggregation forwards its results; see {@link EmitStrategy}. */
public enum Emit {
    ON_WINDOW_UPDATE,
    ON_WINDOW_CLOSE;

    /** Returns the constant for a strategy. */
    public static Emit of(EmitStrategy strategy) {
        return strategy.type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE ? ON_WINDOW_CLOSE : ON_WINDOW_UPDATE;
    }

    /** Returns the strategy of this constant. */
    public EmitStrategy strategy() {
        return this == ON_WINDOW_CLOSE ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
    }
}
