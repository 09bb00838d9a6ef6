package io.splashdam.perf.compare.pipeline;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Compares one pipeline with Flink, for one kind of Flink's state. */
record PipelineWorkload(PipelineJob job, FlinkState state) {
    /** Selects all workloads of this kind. */
    static final String PREFIX = "pipeline";

    /** All workloads, in the order in which they run. */
    static final List<PipelineWorkload> ALL = Stream.of(
                    RevenueJob.WITHOUT_WINDOWS, RevenueJob.WITH_WINDOWS, new DelaysJob())
            .flatMap(job -> Stream.of(FlinkState.values()).map(state -> new PipelineWorkload(job, state)))
            .toList();

    /** Returns a name such as {@code pipeline-revenue-heap}. */
    String name() {
        return PREFIX + "-" + job.name() + "-" + state.name().toLowerCase(Locale.ROOT);
    }

    String title() {
        return job.title() + ", Flink's state " + state.place;
    }

    /** Returns true if the word is the name, or its part before a hyphen. */
    boolean isSelectedBy(String word) {
        return (name() + "-").startsWith(word + "-");
    }
}
