package io.splashdam.streams.kstream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines when a windowed aggregation forwards the result of a window (KIP-825). Immutable. */
public interface EmitStrategy {
    /** The logger of this type, which is public in Kafka Streams. */
    Logger log = LoggerFactory.getLogger(EmitStrategy.class);

    /** The strategies that exist. */
    enum StrategyType {
        /** Forwards an update each time the result changes. */
        ON_WINDOW_UPDATE,
        /** Forwards the final result once, when the window has closed. */
        ON_WINDOW_CLOSE;

        /** Returns the strategy of a type. */
        public static EmitStrategy forType(StrategyType type) {
            return type == ON_WINDOW_CLOSE ? onWindowClose() : onWindowUpdate();
        }
    }

    /** Returns the type of this strategy. */
    StrategyType type();

    /** Forwards an update each time the result changes. This is the default. */
    static EmitStrategy onWindowUpdate() {
        return BuiltInEmitStrategy.ON_WINDOW_UPDATE;
    }

    /** Forwards the final result once, when the window has closed. */
    static EmitStrategy onWindowClose() {
        return BuiltInEmitStrategy.ON_WINDOW_CLOSE;
    }
}
