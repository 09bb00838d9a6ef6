package io.splashdam.broker.observe;

import java.util.List;

/**
 * Holds one line of a {@link MetricPage}, for a library of metrics. A histogram has samples only for its sum and its count.
 *
 * @param isCounter true if the value never decreases
 * @param labels alternating names and values
 */
public record MetricSample(String name, String help, boolean isCounter, List<String> labels, double value) {}
