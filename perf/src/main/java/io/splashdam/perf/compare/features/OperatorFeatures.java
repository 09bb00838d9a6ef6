package io.splashdam.perf.compare.features;

import java.util.List;

/** Lists the operators of the DSL. The baseline of each is a loop from the same bytes to the same bytes. */
final class OperatorFeatures {
    static final List<Feature> ALL = List.of();

    private OperatorFeatures() {}
}
