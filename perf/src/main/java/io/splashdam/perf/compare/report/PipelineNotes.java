package io.splashdam.perf.compare.report;

import java.util.List;

/** Explains the comparison of whole pipelines with Flink. */
final class PipelineNotes {
    static final String DIFFERENCES = "The results are equal, but the work is not. Splashdam keeps the input and all"
            + " records between its topologies in a durable log, and a later run continues from there. Flink runs one job"
            + " without a log, and deletes its checkpoints at the end. Its lookup table is a map that is loaded once, it"
            + " has only final results of windows, and it relies on input that is nearly sorted by time.";

    static final String CHECK =
            "After each run, all rows of the results were compared with those of a plain calculation in memory.";

    static final List<String> METHOD = List.of(
            "Splashdam runs the first pipeline of its documentation and its demo unchanged, with an embedded broker."
                    + " Flink runs a program of its DataStream API in streaming mode, with a checkpoint each second and"
                    + " its default parallelism. Both have their default settings otherwise.",
            "Each run is a new JVM with Java's default options, in an empty directory. The time counts from the creation"
                    + " of the process until its exit. The generated input is in the page cache.",
            "In each round, Splashdam ran once, and then Flink once for each kind of state. The values are medians. A ratio"
                    + " is Splashdam's value divided by Flink's within one round. A side is ahead if it was better in"
                    + " every round.",
            CHECK,
            "CPU time, resident memory and written bytes are read from the kernel every 50 ms. The kernel counts a page"
                    + " as written when it becomes dirty, even if its file is deleted before it reaches the disk. The"
                    + " files that are left include the results, but not the input.");

    private PipelineNotes() {}
}
