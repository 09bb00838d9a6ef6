package io.splashdam.streams.kstream;

/** Implements {@link EmitStrategy}. */
enum BuiltInEmitStrategy implements EmitStrategy {
    ON_WINDOW_UPDATE,
    ON_WINDOW_CLOSE;

    @Override
    public StrategyType type() {
        return this == ON_WINDOW_CLOSE ? StrategyType.ON_WINDOW_CLOSE : StrategyType.ON_WINDOW_UPDATE;
    }
}
