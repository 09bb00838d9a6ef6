package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;

/** Specifies how a view presents the values of a store. */
public enum ValueForm {
    /** The value alone. */
    PLAIN,
    /** A {@code ValueAndTimestamp}. */
    TIMESTAMPED,
    /** A {@code ValueTimestampHeaders}, or an {@code AggregationWithHeaders} if the store has no timestamps. */
    HEADERS;

    /** Returns the form that contains everything that a store keeps. Versioned stores have their own. */
    public static ValueForm of(StoreSpec spec) {
        if (spec.layout().hasHeaders()) {
            return HEADERS;
        }
        return spec.layout().hasTimestamp() && spec.shape().kind() != StoreShape.Kind.VERSIONED ? TIMESTAMPED : PLAIN;
    }
}
