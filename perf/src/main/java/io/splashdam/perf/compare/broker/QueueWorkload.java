package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.kafka.ShareWorkers;
import io.splashdam.perf.kafka.ShareWorkers.Crew;
import io.splashdam.perf.kafka.TopicAdmin;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets a new share group work through a backlog in one partition. The topic is filled once for each side. */
final class QueueWorkload implements ComparedWorkload {
    private static final int RECORD_BYTES = 200;
    private static final int WARM_UP_TURNS = 2;

    /** Batches of 50 records have about the size that Kafka's producer uses by default. */
    private static final Writer WRITER = Writer.producerOfRequests(50);

    private static final Metric FIRST_RECORD = new Metric("first_record", "first record of a new worker", "ms", false);

    private final String name;
    private final String title;
    private final Crew crew;
    private final LoadPlan plan;
    private final boolean isFlushed;
    private final Map<Side, OwnTopic> topics = new HashMap<>();

    /**
     * Defines the workload.
     *
     * @param isFlushed true lets Kafka force each acknowledgement to disk, as Splashdam does by default
     */
    QueueWorkload(String name, String title, Crew crew, LoadPlan plan, boolean isFlushed) {
        this.name = name;
        this.title = title;
        this.crew = crew;
        this.plan = plan;
        this.isFlushed = isFlushed;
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
    public long diskBytes() {
        return backlog() * RECORD_BYTES * 11 / 10;
    }

    private long backlog() {
        return plan.records() + ShareWorkers.SPARE_RECORDS;
    }

    @Override
    public Optional<String> obstacle(Side side) {
        return isFlushed && side.cluster() == null
                ? Optional.of(
                        "it changes the topic __share_group_state, so it requires brokers that this command starts")
                : Optional.empty();
    }

    @Override
    public long warmUp(Side side) throws Exception {
        int turns = crew.workMs() > 0 ? 0 : WARM_UP_TURNS;
        for (int i = 0; i < turns; i++) {
            try (Turn turn = prepare(side)) {
                turn.measure();
            }
        }
        return plan.records() * turns;
    }

    @Override
    public Turn prepare(Side side) throws Exception {
        var turn = new QueueTurn(filledTopic(side));
        try {
            turn.workers.join();
            // The first share group creates the topic.
            turn.flushState(true);
            return turn;
        } catch (Exception e) {
            turn.close();
            throw e;
        }
    }

    private OwnTopic filledTopic(Side side) throws Exception {
        OwnTopic topic = topics.get(side);
        if (topic == null) {
            topic = OwnTopic.create(side, OwnTopic.Shape.ONE);
            topics.put(side, topic);
            try (Load filling = WRITER.open(topic.topic())) {
                new LoadRun(side).add(filling, new LoadPlan(backlog(), Long.MAX_VALUE, 0, RECORD_BYTES));
            }
            topic.requireRecords(backlog());
        }
        return topic;
    }

    @Override
    public void close() {
        topics.values().forEach(OwnTopic::close);
    }

    private final class QueueTurn implements Turn {
        private final OwnTopic topic;
        private final ShareWorkers workers;

        QueueTurn(OwnTopic topic) {
            this.topic = topic;
            workers = new ShareWorkers(topic.topic(), topic.side().newName("workers"), crew);
        }

        void flushState(boolean isOn) {
            if (isFlushed) {
                try (var admin = new TopicAdmin(topic.side().connect())) {
                    admin.flushShareState(isOn);
                }
            }
        }

        @Override
        public String settings() {
            return crew.count() + (crew.count() == 1 ? " share consumer, " : " share consumers, ") + RECORD_BYTES
                    + " B, " + crew.settings() + ", " + topic.settings()
                    + (isFlushed ? ", flush.messages=1 for __share_group_state" : "");
        }

        @Override
        public String durability() {
            return isFlushed ? "fsync" : topic.durability();
        }

        @Override
        public Map<Metric, Double> measure() throws Exception {
            var run = new LoadRun(topic.side());
            run.add(workers, plan);
            Map<Metric, Double> figures = run.figures(List.of(Metric.RATE, Metric.BROKER_CPU));
            figures.put(FIRST_RECORD, workers.firstRecordMs());
            return figures;
        }

        @Override
        public void close() {
            workers.close();
            flushState(false);
        }
    }
}
