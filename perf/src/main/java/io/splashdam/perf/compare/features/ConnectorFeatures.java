package io.splashdam.perf.compare.features;

import java.util.List;

/** Lists the sources, sinks and commands. */
final class ConnectorFeatures {
    static final List<Feature> ALL = List.of();

    private ConnectorFeatures() {}
}
