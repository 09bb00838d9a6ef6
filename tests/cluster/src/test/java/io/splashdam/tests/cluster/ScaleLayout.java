package io.splashdam.tests.cluster;

import io.splashdam.broker.process.Soak;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/**
 * Places partitions with three replicas. Broker 1 is the real one. Each round has a broker that is fenced in it, whose
 * partitions are spread over all topics. The remaining partitions are placed at random on the other brokers.
 *
 * <p>The options are {@code -Dscale.brokers}, {@code -Dscale.led}, {@code -Dscale.partitions}, {@code -Dscale.rounds},
 * {@code -Dscale.shared} and {@code -Dscale.topics}.
 */
final class ScaleLayout {
    static final int REAL_BROKER = 1;
    static final int BROKERS = Integer.getInteger("scale.brokers", 100);
    static final int PARTITIONS = Integer.getInteger("scale.partitions", Soak.size(100_000, 10_000));
    static final int TOPICS = Integer.getInteger("scale.topics", 1_000);
    static final int ROUNDS = Integer.getInteger("scale.rounds", 3);

    /** The partitions that a fenced broker has led. */
    static final int LED = Integer.getInteger("scale.led", 3_000);

    /** How many of those have a replica on the real broker. It becomes the leader of half of them. */
    static final int SHARED = Integer.getInteger("scale.shared", LED / 3);

    private static final int FIRST_STAND_IN = 101;

    private final Map<TopicPartition, List<Integer>> replicas = new LinkedHashMap<>();
    private final Random random = new Random(1);

    ScaleLayout() {
        for (int index = 0; index < PARTITIONS; index++) {
            replicas.put(new TopicPartition("topic" + index % TOPICS, index / TOPICS), place(index));
        }
    }

    private List<Integer> place(int index) {
        boolean losesLeader = index < ROUNDS * LED;
        int end = FIRST_STAND_IN + BROKERS - 1;
        List<Integer> brokers = new ArrayList<>(random.ints(fencedIn(ROUNDS), losesLeader ? end : end + 1)
                .distinct()
                .limit(3)
                .mapToObj(id -> id == end ? REAL_BROKER : id)
                .toList());
        if (losesLeader) {
            brokers.set(0, fencedIn(index / LED));
            if (index % LED < SHARED) {
                brokers.set(1 + index % 2, REAL_BROKER);
            }
        }
        return brokers;
    }

    static List<Integer> standIns() {
        return IntStream.range(FIRST_STAND_IN, FIRST_STAND_IN + BROKERS - 1)
                .boxed()
                .toList();
    }

    static int fencedIn(int round) {
        return FIRST_STAND_IN + round;
    }

    /** Returns the partitions of the real broker whose replicas meet a condition. */
    List<TopicPartition> hosted(Predicate<List<Integer>> condition) {
        return replicas.entrySet().stream()
                .filter(each -> each.getValue().contains(REAL_BROKER) && condition.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    List<CreatableTopic> topics() {
        Map<String, CreatableTopic> topics = new LinkedHashMap<>();
        replicas.forEach((partition, brokers) -> addPartition(
                topics.computeIfAbsent(partition.topic(), name -> new CreatableTopic().setName(name)), brokers));
        return List.copyOf(topics.values());
    }

    static CreatableTopic addPartition(CreatableTopic topic, List<Integer> brokers) {
        topic.assignments()
                .add(new CreatableReplicaAssignment()
                        .setPartitionIndex(topic.assignments().size())
                        .setBrokerIds(brokers));
        return topic.setNumPartitions(-1).setReplicationFactor((short) -1);
    }
}
