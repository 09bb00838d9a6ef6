package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.KafkaProduct;
import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Comparison;
import io.splashdam.perf.compare.Contender;
import io.splashdam.perf.compare.LocalContender;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Side;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs whole pipelines beside their twins for Kafka Streams. Both sides use the same broker of Apache Kafka. */
public final class KafkaComparison {
    /** The unmeasured turns that warm the broker have the rows of a measured turn, divided by this number. */
    private static final int WARM_UP_DIVISOR = 10;

    private final Report.Run run;
    private final long rows;
    private final Bench bench;

    /** Creates a comparison whose pipelines read this many rows of events. */
    public KafkaComparison(Report.Run run, long rows, Bench bench) {
        this.run = run;
        this.rows = rows;
        this.bench = bench;
    }

    /** Returns true if a word of {@code --workloads} selects a pipeline on Apache Kafka. */
    public static boolean isSelectedBy(String word) {
        return KafkaWorkload.ALL.stream().anyMatch(workload -> workload.isSelectedBy(word));
    }

    /**
     * Runs the workloads that the words select, and returns the report. The failure of a workload is part of the report.
     *
     * @param listener receives an incomplete report after each workload
     */
    public Report run(List<String> words, Consumer<Report> listener) throws Exception {
        List<ComparedWorkload> workloads = prepare(words);
        var kafka =
                new LocalContender(new KafkaProduct(bench.jars().apply(Peer.KAFKA), Map.of()), 1, bench.workspace());
        try (Contender.Started broker = kafka.start()) {
            Report.Program ofBroker = kafka.program();
            var splashdam = new Library(new Report.Program("Splashdam", "", Map.of()), true, broker.side());
            var kafkaStreams = new Library(
                    new Report.Program(Peer.KAFKA_STREAMS.title(), ofBroker.command(), ofBroker.settings()),
                    false,
                    broker.side());
            return new Comparison(run, splashdam, kafkaStreams, bench)
                    .run(new Comparison.Plan(() -> workloads, false, null), listener);
        }
    }

    private List<ComparedWorkload> prepare(List<String> words) throws IOException {
        Map<KafkaJob, KafkaPrograms> programs = new EnumMap<>(KafkaJob.class);
        List<ComparedWorkload> workloads = new ArrayList<>();
        for (KafkaWorkload workload : KafkaWorkload.ALL) {
            if (words.stream().noneMatch(workload::isSelectedBy)) {
                continue;
            }
            KafkaPrograms compiled = programs.get(workload.job());
            if (compiled == null) {
                compiled = KafkaPrograms.prepare(workload.job(), bench);
                programs.put(workload.job(), compiled);
            }
            long warmUpRows = workloads.isEmpty() ? Math.ceilDiv(rows, WARM_UP_DIVISOR) : 0;
            workloads.add(new KafkaTurns(workload, compiled, rows, warmUpRows, bench));
        }
        return workloads;
    }

    /** Represents one side on the running broker. */
    private record Library(Report.Program program, boolean isSplashdam, Side broker) implements Contender {
        @Override
        public boolean canStart() {
            return false;
        }

        @Override
        public Started start() {
            return new Started(broker.usedBy(program.name(), isSplashdam), 0, 0);
        }
    }
}
