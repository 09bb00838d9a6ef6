package io.splashdam.perf.compare.report;

import java.util.List;

/** Explains the comparison of single features with their baselines. */
final class FeatureNotes {
    static final List<String> METHOD = List.of(
            "Each feature runs as users call it, with the default settings. Its baseline is a plain program that does the"
                    + " same job on the same input. The results of both were compared after each run.",
            "All features run in one JVM. A figure is the CPU time of the whole process for each record, with the"
                    + " collector and an embedded broker. On Linux, the time of the JIT compilers is left out.",
            "After a warm-up, the sides ran in turns on a small and on a large input. The values are medians. A ratio is"
                    + " Splashdam's value divided by the baseline's within one pair. The worst feature comes first.");

    private FeatureNotes() {}
}
