package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.kafka.KafkaConsumeLoad;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a topic from its beginning, several times in each turn. The topic is filled once for each side. */
final class ReadWorkload implements ComparedWorkload {
    private static final int WARM_UP_TURNS = 2;

    private final String name;
    private final String title;
    private final Input input;
    private final Prefetch prefetch;
    private final boolean isMeasuredCold;
    private final Map<Side, OwnTopic> topics = new HashMap<>();

    /**
     * Describes what is read.
     *
     * @param passes how often a turn reads all records. One pass would be too short for the kernel's CPU clock.
     */
    record Input(Writer writer, OwnTopic.Shape shape, long records, int passes) {}

    /**
     * Limits what the consumer fetches in advance.
     *
     * @param fetchBytes 0 for the client's defaults
     */
    record Prefetch(int maxPollRecords, int fetchBytes) {
        static final Prefetch LARGE = new Prefetch(KafkaConsumeLoad.MAX_POLL_RECORDS, 0);

        String settings() {
            return "max.poll.records=" + maxPollRecords + (fetchBytes > 0 ? ", fetch.max.bytes=" + fetchBytes : "");
        }
    }

    ReadWorkload(String name, String title, Input input, Prefetch prefetch, boolean isMeasuredCold) {
        this.name = name;
        this.title = title;
        this.input = input;
        this.prefetch = prefetch;
        this.isMeasuredCold = isMeasuredCold;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public boolean isMeasuredCold() {
        return isMeasuredCold;
    }

    @Override
    public long diskBytes() {
        return input.records() * input.writer().recordBytes() * 11 / 10;
    }

    @Override
    public long warmUp(Side side) throws Exception {
        for (int i = 0; i < WARM_UP_TURNS; i++) {
            try (Turn turn = prepare(side)) {
                turn.measure();
            }
        }
        return input.records() * input.passes() * WARM_UP_TURNS;
    }

    @Override
    public Turn prepare(Side side) throws Exception {
        OwnTopic topic = topics.get(side);
        if (topic == null) {
            topic = OwnTopic.create(side, input.shape());
            topics.put(side, topic);
            try (Load filling = input.writer().open(topic.topic())) {
                new LoadRun(side).add(filling, plan(input.records()));
            }
            topic.requireRecords(input.records());
        }
        return new ReadTurn(topic);
    }

    private LoadPlan plan(long records) {
        return new LoadPlan(records, Long.MAX_VALUE, 0, input.writer().recordBytes());
    }

    @Override
    public void close() {
        topics.values().forEach(OwnTopic::close);
    }

    /**
     * Uses a new consumer for each pass. A consumer that has reached the end has a fetch waiting in the broker, which
     * would delay its next pass by up to {@code fetch.max.wait.ms}.
     */
    private final class ReadTurn implements Turn {
        private final OwnTopic topic;
        private final List<Load> passes = new ArrayList<>();

        ReadTurn(OwnTopic topic) {
            this.topic = topic;
        }

        @Override
        public String settings() {
            return "one consumer, from the page cache, " + input.writer().recordBytes() + " B, " + prefetch.settings()
                    + ", " + topic.settings();
        }

        @Override
        public String durability() {
            return topic.durability();
        }

        @Override
        public Map<Metric, Double> measure() throws Exception {
            while (passes.size() < input.passes()) {
                Load load = new KafkaConsumeLoad(topic.topic(), prefetch.maxPollRecords(), prefetch.fetchBytes());
                passes.add(load);
                load.prepare();
            }
            var run = new LoadRun(topic.side());
            for (Load load : passes) {
                long read = run.add(load, plan(Long.MAX_VALUE));
                if (read != input.records()) {
                    throw new LoadFailure("read " + read + " records, but the topic has " + input.records(), null);
                }
            }
            return run.figures(List.of(Metric.RATE, Metric.BROKER_CPU));
        }

        @Override
        public void close() {
            passes.forEach(Load::close);
        }
    }
}
