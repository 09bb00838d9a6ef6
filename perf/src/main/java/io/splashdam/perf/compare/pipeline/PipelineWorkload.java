package io.splashdam.perf.compare.pipeline;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Compares one pipeline with Flink, for one kind of Flink's state. */
record PipelineWorkload(PipelineJob job, FlinkState state) {
    /** All workloads, in the order in which they run. */
    static final List<PipelineWorkload> ALL = Stream.concat(
                    Stream.of(RevenueJob.WITHOUT_WINDOWS, RevenueJob.WITH_WINDOWS, new DelaysJob())
                            .flatMap(job ->
                                    Stream.of(FlinkState.values()).map(state -> new PipelineWorkload(job, state))),
                    Stream.of(
                            new PipelineWorkload(GeneralJob.VISITS, FlinkState.HEAP),
                            new PipelineWorkload(GeneralJob.PAYMENTS, FlinkState.HEAP),
                            new PipelineWorkload(GeneralJob.ACCOUNTS, FlinkState.ROCKSDB),
                            new PipelineWorkload(GeneralJob.SILENCES, FlinkState.HEAP),
                            new PipelineWorkload(GeneralJob.HOTKEY, FlinkState.HEAP),
                            new PipelineWorkload(new AttemptsJob(), FlinkState.HEAP)))
            .toList();

    /** Returns a name such as {@code pipeline-revenue-heap} or {@code general-visits-heap}. */
    String name() {
        return job.family() + "-" + job.id() + "-" + state.name().toLowerCase(Locale.ROOT);
    }

    String title() {
        return job.title() + ", Flink's state " + state.place;
    }

    boolean isSelectedBy(String word) {
        return selects(word, name());
    }

    /** Returns true if the word is the name, or its part before a hyphen. */
    static boolean selects(String word, String name) {
        return (name + "-").startsWith(word + "-");
    }
}
