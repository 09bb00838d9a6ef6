package io.splashdam.broker.console;

import io.splashdam.broker.observe.MetricSource;

/**
 * Represents an application or a connector on a {@link Site}. Thread-safe. Neither its health nor its metrics may wait
 * for a function of the user.
 */
public interface Component extends MetricSource {
    /** Returns a name that is unique among the components of its kind. */
    String name();

    /** Returns the current condition. */
    Health health();
}
