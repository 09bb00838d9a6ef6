package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.broker.OwnTopic.Shape;
import io.splashdam.perf.compare.broker.ReadWorkload.Input;
import io.splashdam.perf.compare.broker.ReadWorkload.Prefetch;
import io.splashdam.perf.kafka.ShareWorkers.Crew;
import io.splashdam.perf.load.LoadPlan;
import java.util.List;

/**
 * Defines the workloads that measure brokers. The amounts are for a quick and a full comparison. On two cores, a turn
 * then takes about 1.5 s and 2.5 s.
 */
public final class BrokerWorkloads {
    private static final int KB = 1_024;
    private static final int FIXED_RATE = 5_000;

    /** A turn ends early after this time, so that a slow disk or network does not prolong the comparison without limit. */
    private static final long MAX_TURN_NS = 15_000_000_000L;

    private static final long WARM_UP_PART_RECORDS = 4_000_000;

    private final Bench bench;
    private final int nodes;

    /** Creates the definitions for clusters with this number of nodes. */
    public BrokerWorkloads(Bench bench, int nodes) {
        this.bench = bench;
        this.nodes = nodes;
    }

    /** Returns a workload whose warm-up sends exactly this number of records of 100 B. */
    public ComparedWorkload warmUp(long records) {
        var part = new LoadPlan(WARM_UP_PART_RECORDS / nodes, Long.MAX_VALUE, 0, 100);
        return new WriteWorkload("warm-up", "Warm-up", Writer.producer(100), Shape.SIX, part, records, false);
    }

    /** Returns new instances of the workloads that leave the brokers running, in the order in which they run. */
    public List<ComparedWorkload> steady() {
        boolean isFull = !bench.isQuick();
        Writer small = Writer.producer(100);
        Writer large = Writer.producer(KB);
        Writer single = Writer.producerOfRequests(1);
        Writer fifty = Writer.producerOfRequests(50);
        Writer oneInFlight = Writer.endToEnd(100, true);
        return List.of(
                new Write("produce-100b", "Produce 100 B", small, Shape.SIX)
                        .cold(true)
                        .of(amount(1_500_000, 3_000_000), amount(500_000, 3_000_000)),
                new Write("produce-1kb", "Produce 1 KB", large, Shape.SIX)
                        .cold(isFull)
                        .of(amount(200_000, 400_000), amount(200_000, 800_000)),
                new Write("produce-durable", "Produce 1 KB, both durable", large, Shape.SIX.flushed())
                        .of(amount(80_000, 150_000), amount(80_000, 300_000)),
                new ReadWorkload(
                        "consume-1kb",
                        "Consume 1 KB, catching up",
                        new Input(large, Shape.SIX, bench.amount(200_000, 400_000), 3),
                        Prefetch.LARGE,
                        isFull),
                new Write("batch-1", "Produce 200 B, 1 per request", single, Shape.ONE)
                        .of(amount(15_000, 25_000), amount(45_000, 150_000)),
                new Write("batch-50", "Produce 200 B, 50 per request", fifty, Shape.ONE)
                        .of(amount(500_000, 1_000_000), amount(500_000, 2_000_000)),
                new ReadWorkload(
                        "consume-prefetch",
                        "Consume 200 B, prefetch of 200 KB",
                        new Input(fifty, Shape.ONE, bench.amount(500_000, 1_000_000), 3),
                        new Prefetch(1_000, 200 * KB),
                        false),
                new Write("latency-single", "Latency, one in flight", oneInFlight, Shape.ONE)
                        .of(amount(3_000, 5_000), amount(6_000, 20_000)),
                new Write("latency-durable", "Latency, one in flight, both durable", oneInFlight, Shape.ONE.flushed())
                        .of(amount(2_000, 3_000), amount(2_000, 6_000)),
                new Write("latency-rate", "Latency at 5,000 records/s", Writer.endToEnd(KB, false), Shape.SIX)
                        .atRate(FIXED_RATE)
                        .of(bench.amount(5_000, 10_000), bench.amount(10_000, 30_000)),
                new Write("transactions", "Transactions", Writer.transactions(100, 8), new Shape(3, false))
                        .of(amount(600, 1_000), amount(1_200, 4_000)),
                new MemoryWorkload());
    }

    /** Returns the workloads of share groups. They begin after the memory was read, because they start further threads. */
    public List<ComparedWorkload> queues() {
        var batches = new Crew(8, 500, false, 0);
        var few = new Crew(8, 10, true, 0);
        return List.of(
                new QueueWorkload("queue-batches", "Queue, 500 per fetch", batches, backlog(500_000, 1_000_000), false),
                new QueueWorkload(
                        "queue-durable",
                        "Queue, 500 per fetch, both durable",
                        batches,
                        backlog(500_000, 1_000_000),
                        true),
                new QueueWorkload("queue-small", "Queue, 10 per fetch", few, backlog(30_000, 60_000), false),
                new QueueWorkload(
                        "queue-small-durable", "Queue, 10 per fetch, both durable", few, backlog(30_000, 60_000), true),
                new QueueWorkload(
                        "queue-work-1", "Jobs of 10 ms, 1 worker", new Crew(1, 10, true, 10), backlog(200, 400), false),
                new QueueWorkload(
                        "queue-work-32",
                        "Jobs of 10 ms, 32 workers",
                        new Crew(32, 10, true, 10),
                        backlog(6_400, 12_800),
                        false));
    }

    private LoadPlan backlog(long quick, long full) {
        return new LoadPlan(amount(quick, full), MAX_TURN_NS, 0, 200);
    }

    /** Returns the workloads that kill a node. */
    public List<ComparedWorkload> failovers() {
        return List.of(
                new FailoverWorkload("failover-leader", "Leader killed", false),
                new FailoverWorkload("failover-controller", "Leader and controller killed", true));
    }

    /** Returns the workload that leaves many partitions behind, and must therefore run last. */
    public ComparedWorkload partitions() {
        int count = nodes == 1 ? 10_000 : 3_000;
        return new PartitionsWorkload(
                (int) bench.amount(count, count), new LoadPlan(bench.amount(2_000, 10_000), MAX_TURN_NS, 0, 100));
    }

    /** Each record costs more if it is replicated on the same machine, so a cluster gets fewer. */
    private long amount(long quick, long full) {
        return Math.max(1, bench.amount(quick, full) / nodes);
    }

    /** Builds a {@link WriteWorkload}. */
    private static final class Write {
        private final String name;
        private final String title;
        private final Writer writer;
        private final Shape shape;
        private boolean isMeasuredCold;
        private int ratePerSecond;

        Write(String name, String title, Writer writer, Shape shape) {
            this.name = name;
            this.title = title;
            this.writer = writer;
            this.shape = shape;
        }

        Write cold(boolean isMeasured) {
            isMeasuredCold = isMeasured;
            return this;
        }

        Write atRate(int perSecond) {
            ratePerSecond = perSecond;
            return this;
        }

        WriteWorkload of(long unitsPerTurn, long warmUpUnits) {
            var plan = new LoadPlan(unitsPerTurn, MAX_TURN_NS, ratePerSecond, writer.recordBytes());
            return new WriteWorkload(name, title, writer, shape, plan, warmUpUnits, isMeasuredCold);
        }
    }
}
