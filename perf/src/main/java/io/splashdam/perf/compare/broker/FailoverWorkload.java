package io.splashdam.perf.compare.broker;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.kafka.FailoverLoad;
import io.splashdam.perf.kafka.TopicAdmin;
import io.splashdam.perf.load.LoadFailure;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Kills a leader under load, and measures the longest gap without acknowledgements. The turn fails if an acknowledged
 * record is lost. The node is started again afterwards and is then cold, so these workloads run after all others.
 *
 * @param isControllerKilled whether the killed leader is the active controller. The gap depends on it, so it is not left
 *     to chance.
 */
record FailoverWorkload(String name, String title, boolean isControllerKilled) implements ComparedWorkload {

    @Override
    public long diskBytes() {
        return 100_000_000;
    }

    @Override
    public Optional<String> obstacle(Side side) {
        return side.cluster() != null && side.replicas() >= 3
                ? Optional.empty()
                : Optional.of("it requires --cluster 3 and brokers that this command starts");
    }

    @Override
    public long warmUp(Side side) {
        return 0;
    }

    @Override
    public Turn prepare(Side side) throws Exception {
        return new FailoverTurn(OwnTopic.create(side, OwnTopic.Shape.SIX), Objects.requireNonNull(side.cluster()));
    }

    private final class FailoverTurn implements Turn {
        private final OwnTopic topic;
        private final LocalCluster cluster;

        FailoverTurn(OwnTopic topic, LocalCluster cluster) {
            this.topic = topic;
            this.cluster = cluster;
        }

        @Override
        public String settings() {
            return "kill -9, default timeouts of brokers and client, " + FailoverLoad.RATE + " records/s, "
                    + Writer.describe(FailoverLoad.RECORD_BYTES, Writer.BATCHING) + ", " + topic.settings()
                    + "; every acknowledged record was read back once, at its offset";
        }

        @Override
        public String durability() {
            return topic.durability();
        }

        @Override
        public Map<Metric, Double> measure() throws Exception {
            int leader = chooseLeader();
            try {
                long gapNs = new FailoverLoad(topic.topic(), Writer.BATCHING).run(() -> cluster.kill(leader));
                return Map.of(Metric.GAP, gapNs / 1e6);
            } finally {
                cluster.start();
                try (var admin = new TopicAdmin(topic.side().connect())) {
                    admin.awaitInSync();
                }
            }
        }

        private int chooseLeader() throws LoadFailure {
            try (var admin = new TopicAdmin(topic.side().connect())) {
                int controller = admin.activeController();
                return admin.leaders(topic.name()).stream()
                        .filter(node -> node >= 0 && (node == controller) == isControllerKilled)
                        .findFirst()
                        .orElseThrow(() -> new LoadFailure("no suitable node leads a partition of the topic", null));
            }
        }

        @Override
        public void close() {
            topic.close();
        }
    }
}
