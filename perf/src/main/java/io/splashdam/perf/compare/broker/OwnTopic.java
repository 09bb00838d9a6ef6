package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.Side;
import io.splashdam.perf.kafka.KafkaTopic;
import io.splashdam.perf.kafka.TopicAdmin;
import io.splashdam.perf.load.LoadFailure;
import java.util.Map;
import java.util.TreeMap;

/** Holds a topic with a new name on one side. Closing it deletes the topic. */
record OwnTopic(Side side, String name, Shape shape, KafkaTopic topic) implements AutoCloseable {

    /**
     * Describes a topic.
     *
     * @param isFlushed true sets {@code flush.messages=1}, with which Kafka forces each batch before it acknowledges it
     */
    record Shape(int partitions, boolean isFlushed) {
        static final Shape ONE = new Shape(1, false);
        static final Shape SIX = new Shape(6, false);

        Shape flushed() {
            return new Shape(partitions, true);
        }

        Map<String, String> settings(Side side) {
            Map<String, String> settings = new TreeMap<>();
            if (isFlushed) {
                settings.put("flush.messages", "1");
            }
            if (side.replicas() > 1) {
                settings.put("min.insync.replicas", "2");
            }
            return settings;
        }
    }

    static OwnTopic create(Side side, Shape shape) throws LoadFailure, InterruptedException {
        String name = side.newName("topic");
        try (var admin = new TopicAdmin(side.connect())) {
            return new OwnTopic(
                    side, name, shape, admin.create(name, shape.partitions(), side.replicas(), shape.settings(side)));
        }
    }

    /** Returns the number of partitions and the settings, for people. */
    String settings() {
        var text = new StringBuilder(shape.partitions() == 1 ? "1 partition" : shape.partitions() + " partitions");
        if (side.replicas() > 1) {
            text.append(", ").append(side.replicas()).append(" replicas");
        }
        shape.settings(side).forEach((key, value) -> text.append(", " + key + "=" + value));
        return text.toString();
    }

    /** Returns the durability. An unknown product may force its writes although no setting of the topic says so. */
    String durability() {
        return side.cluster() == null ? topic.durability() + " (presumed)" : topic.durability();
    }

    /** Throws an exception unless the topic gets exactly this number of offsets. */
    void requireRecords(long expected) throws LoadFailure, InterruptedException {
        try (var admin = new TopicAdmin(side.connect())) {
            admin.awaitEndOffsetSum(name, shape.partitions(), expected);
        }
    }

    @Override
    public void close() {
        try (var admin = new TopicAdmin(side.connect())) {
            admin.deleteAll(name);
        }
    }
}
