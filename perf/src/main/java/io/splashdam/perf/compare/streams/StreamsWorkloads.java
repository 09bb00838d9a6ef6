package io.splashdam.perf.compare.streams;

import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.nexmark.NexmarkJob;
import io.splashdam.perf.nexmark.Query;
import io.splashdam.perf.topology.ApplicationOptions;
import io.splashdam.perf.topology.PacedCount;
import io.splashdam.perf.workload.Job;
import io.splashdam.perf.workload.Variation;
import io.splashdam.perf.workload.VariationJob;
import io.splashdam.perf.workload.Workload;
import io.splashdam.perf.workload.WorkloadJob;
import java.util.ArrayList;
import java.util.List;

/** Defines the workloads that measure streams libraries. The amounts are for a quick and a full comparison. */
public final class StreamsWorkloads {
    private static final long SEED = 42;
    private static final int LATENCY_RATE = 2_000;

    private final Bench bench;
    private final ApplicationOptions options;

    /** Creates the definitions. Kafka Streams is fetched only when a workload runs. */
    public StreamsWorkloads(Bench bench, ApplicationOptions options) {
        this.bench = bench;
        this.options = options;
        // This reports invalid options before any broker is started.
        options.settings(true);
    }

    /** Returns new instances of all workloads, in the order in which they run. */
    public List<ComparedWorkload> all() {
        var paced = new PacedCount(LATENCY_RATE, bench.amount(4_000, 6_000), bench.amount(10_000, 20_000));
        List<ComparedWorkload> all = new ArrayList<>(List.of(
                throughput("JSON: orders by city and window", "orders", job(Workload.ORDERS, 300_000, 1_000_000)),
                throughput("JSON: enrichment", "orders", job(Workload.ENRICHMENT, 300_000, 800_000)),
                throughput("JSON: foreign-key join", "orders", job(Workload.FOREIGNKEY, 150_000, 400_000)),
                throughput("JSON: clean-up", "orders", job(Workload.CLEANUP, 600_000, 1_500_000)),
                throughput("Word count", "lines", job(Workload.WORDCOUNT, 80_000, 200_000)),
                throughput("Filter and map", "records", job(Workload.MAP, 1_200_000, 3_000_000)),
                throughput("Windowed count", "records", job(Workload.WINDOW, 400_000, 800_000)),
                throughput("Stream-table join", "records", job(Workload.TABLEJOIN, 400_000, 800_000)),
                throughput("Stream-stream join", "records", job(Workload.STREAMJOIN, 300_000, 600_000)),
                new CountLatencyWorkload(paced, job(Workload.COUNT, 200_000, 500_000), applications())));
        for (Variation variation : Variation.values()) {
            long orders = switch (variation) {
                case FLINK -> bench.amount(1_000_000, 2_000_000);
                case FOREIGN_KEY -> bench.amount(100_000, 400_000);
                default -> bench.amount(200_000, 1_000_000);
            };
            var job = new VariationJob(variation, orders, SEED);
            var applications = new Applications(bench, options, variation);
            all.add(new ThroughputWorkload(variation.title(), "orders", job, applications, bench));
        }
        for (Query query : Query.values()) {
            long events = bench.amount(query.defaultEvents() / 2, query.defaultEvents());
            all.add(throughput(
                    "Nexmark " + query + ": " + query.title(), "events", new NexmarkJob(query, events, SEED)));
        }
        return all;
    }

    private Job job(Workload workload, long quick, long full) {
        return new WorkloadJob(workload, bench.amount(quick, full), SEED);
    }

    private ComparedWorkload throughput(String title, String unit, Job job) {
        return new ThroughputWorkload(title, unit, job, applications(), bench);
    }

    private Applications applications() {
        return new Applications(bench, options, null);
    }
}
