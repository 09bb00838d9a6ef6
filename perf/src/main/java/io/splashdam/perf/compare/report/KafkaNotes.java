package io.splashdam.perf.compare.report;

import java.util.List;

/** Explains the comparison of whole pipelines with Kafka Streams. */
final class KafkaNotes {
    static final String DIFFERENCES =
            "The results are equal, but the work is not. Splashdam's sources and sinks continue"
                    + " after a crash, and its demo accepts input in any order. With Kafka Streams, a plain producer and a plain"
                    + " consumer take their place. The twin of the demo relies on sorted input, and has processors with stores in"
                    + " memory instead of windows.";

    static final List<String> METHOD = List.of(
            "Splashdam runs the first pipeline of its documentation and its demo unchanged, with --bootstrap. Kafka Streams"
                    + " runs twins with the same topics, classes and JSON, exactly once, and with settings for a backlog.",
            "Both sides use one broker of Apache Kafka, which shares the cores with them. A small unmeasured turn of each"
                    + " side has warmed it. Each turn has new topics and groups.",
            "Each instance is a new JVM with Java's default options. All instances start at once, and the time counts until"
                    + " the last one has exited. CPU time and memory are sums over the instances, without the broker.",
            PipelineNotes.CHECK,
            "The sides ran in turns. The values are medians. A ratio is Splashdam's value divided by that of Kafka Streams"
                    + " within one pair. A side is ahead if it was better in every pair.",
            "The bytes on the broker are those of the log segments of all topics but Kafka's own. The figures for the disk"
                    + " are those of the instances, which write their state and the results.");

    private KafkaNotes() {}
}
