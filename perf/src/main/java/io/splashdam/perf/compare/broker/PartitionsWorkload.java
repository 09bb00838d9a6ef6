package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates many partitions, and measures single writes to another topic before and afterwards.
 *
 * @param writes the size of each of these two measurements
 */
record PartitionsWorkload(int partitions, LoadPlan writes) implements ComparedWorkload {
    private static final Metric CREATION = new Metric("creation", "until all leaders answer", "ms", false);
    private static final Metric CREATION_CPU = new Metric("creation_cpu", "broker CPU until then", "ms", false);
    private static final int WARM_UP_RUNS = 3;

    /** Kafka's controller refuses a change with more than 10,000 records. */
    private static final int MAX_PARTITIONS_PER_TOPIC = 5_000;

    @Override
    public String name() {
        return "partitions";
    }

    @Override
    public String title() {
        return "Create " + partitions + " idle partitions";
    }

    /** A second turn would find the partitions of the first. */
    @Override
    public boolean isRepeated() {
        return false;
    }

    @Override
    public long diskBytes() {
        return partitions * 16_384L;
    }

    @Override
    public long warmUp(Side side) {
        return 0;
    }

    @Override
    public Turn prepare(Side side) throws Exception {
        return new CreationTurn(OwnTopic.create(side, OwnTopic.Shape.ONE));
    }

    private final class CreationTurn implements Turn {
        private final Writer writer = Writer.endToEnd(writes.recordBytes(), true);
        private final Map<Metric, Double> figures = new LinkedHashMap<>();
        private final OwnTopic written;

        CreationTurn(OwnTopic written) {
            this.written = written;
        }

        @Override
        public String settings() {
            return writer.settings() + ", " + written.settings();
        }

        @Override
        public String durability() {
            return written.durability();
        }

        /** The partitions remain until the end of the comparison. */
        @Override
        public Map<Metric, Double> measure() throws Exception {
            Side side = written.side();
            try (Load load = writer.open(written.topic())) {
                write(load, "before");
                long cpuNs = side.usage().cpuNs();
                long startNs = System.nanoTime();
                for (int left = partitions; left > 0; left -= MAX_PARTITIONS_PER_TOPIC) {
                    OwnTopic.create(side, new OwnTopic.Shape(Math.min(left, MAX_PARTITIONS_PER_TOPIC), false));
                }
                figures.put(CREATION, (System.nanoTime() - startNs) / 1e6);
                if (cpuNs > 0) {
                    figures.put(CREATION_CPU, (side.usage().cpuNs() - cpuNs) / 1e6);
                }
                write(load, "after");
            }
            return figures;
        }

        private void write(Load load, String when) throws Exception {
            for (int i = 0; i < WARM_UP_RUNS; i++) {
                new LoadRun(written.side()).add(load, writes);
            }
            var run = new LoadRun(written.side());
            run.add(load, writes);
            run.figures(List.of(Metric.BROKER_CPU, Metric.P50))
                    .forEach((metric, value) -> figures.put(
                            new Metric(metric.key() + '_' + when, metric.label() + ' ' + when, metric.unit(), false),
                            value));
        }

        @Override
        public void close() {
            written.close();
        }
    }
}
