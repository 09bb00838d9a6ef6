package io.splashdam.broker.observe;

/** Provides the metrics of a component. */
@FunctionalInterface
public interface MetricSource {
    /** Writes the current values. Called on the thread that requests the page, so it must not block other threads. */
    void writeTo(MetricPage page);
}
