package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import java.util.Map;

/**
 * Runs a load that writes to a new topic in each turn.
 *
 * @param plan the size of one turn
 * @param warmUpUnits the size of the warm-up, which runs in parts of the size of a turn to limit the disk space
 */
record WriteWorkload(
        String name,
        String title,
        Writer writer,
        OwnTopic.Shape shape,
        LoadPlan plan,
        long warmUpUnits,
        boolean isMeasuredCold)
        implements ComparedWorkload {

    /** A few records before each turn connect the clients and fetch the producer id, which is not to be measured. */
    private static final long CONNECTING_UNITS = 50;

    private static final int RECORD_OVERHEAD_BYTES = 80;

    @Override
    public String unit() {
        return writer.isTransactional() ? "transactions" : "records";
    }

    @Override
    public long diskBytes() {
        long recordsPerUnit = writer.isTransactional() ? shape.partitions() : 1;
        return plan.records() * recordsPerUnit * (plan.recordBytes() + RECORD_OVERHEAD_BYTES);
    }

    @Override
    public long warmUp(Side side) throws Exception {
        long done = 0;
        for (long planned = 0; planned < warmUpUnits; planned += plan.records()) {
            long units = Math.min(plan.records(), warmUpUnits - planned);
            try (var topic = OwnTopic.create(side, shape);
                    Load load = writer.open(topic.topic())) {
                done += new LoadRun(side).add(load, limitedTo(units));
            }
        }
        return done;
    }

    private LoadPlan limitedTo(long units) {
        return new LoadPlan(units, plan.durationNs(), plan.ratePerSecond(), plan.recordBytes());
    }

    @Override
    public Turn prepare(Side side) throws Exception {
        var topic = OwnTopic.create(side, shape);
        try {
            return new WriteTurn(topic, writer.open(topic.topic()));
        } catch (Exception e) {
            topic.close();
            throw e;
        }
    }

    private final class WriteTurn implements Turn {
        private final OwnTopic topic;
        private final Load load;

        WriteTurn(OwnTopic topic, Load load) {
            this.topic = topic;
            this.load = load;
        }

        @Override
        public String settings() {
            return writer.settings() + ", " + topic.settings();
        }

        @Override
        public String durability() {
            return topic.durability();
        }

        @Override
        public Map<Metric, Double> measure() throws Exception {
            long connecting = new LoadRun(topic.side()).add(load, limitedTo(CONNECTING_UNITS));
            var run = new LoadRun(topic.side());
            run.add(load, plan);
            Map<Metric, Double> figures = run.figures(writer.metrics());
            requireWritten(connecting + run.records());
            return figures;
        }

        private void requireWritten(long units) throws LoadFailure, InterruptedException {
            // A transaction adds a record and a marker to each partition.
            topic.requireRecords(writer.isTransactional() ? units * shape.partitions() * 2 : units);
        }

        @Override
        public void close() {
            try (topic) {
                load.close();
            }
        }
    }
}
