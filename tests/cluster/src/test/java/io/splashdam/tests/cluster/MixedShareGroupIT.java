package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Moves the group coordinator, the share coordinator and the leader of a queue between a broker of Apache Kafka and one of
 * Splashdam, while workers process jobs.
 */
class MixedShareGroupIT extends ClusterFixture {
    private static final int KAFKA = 1;
    private static final int SPLASHDAM = 2;
    private static final int JOBS_PER_MOVE = 5_000;
    private static final String GROUPS = ClusterImage.OFFSETS_TOPIC;
    private static final String STATE = ClusterImage.SHARE_STATE_TOPIC;
    private static final String JOBS = ShareJobs.TOPIC;
    private static final TopicPartition FIRST = new TopicPartition(JOBS, 0);

    /** Each move changes the broker of one topic. Together they pass through all eight placements, and return. */
    private static final List<String> MOVES = List.of(STATE, JOBS, STATE, GROUPS, STATE, JOBS, STATE, GROUPS);

    @ParameterizedTest
    @ValueSource(ints = {KAFKA, SPLASHDAM})
    void noJobIsLostOrReturnsInAnyPlacement(int firstBroker) throws Exception {
        start();
        Map<String, Integer> leaders = new HashMap<>();
        for (String topic : List.of(GROUPS, STATE, JOBS)) {
            leaders.put(topic, firstBroker);
            MixedCoordinatorsIT.moveLeaders(cluster, topic, firstBroker);
        }
        try (ShareJobs jobs = new ShareJobs(cluster)) {
            jobs.startWorker();
            jobs.startWorker();
            for (String topic : MOVES) {
                leaders.compute(topic, (name, leader) -> leader == KAFKA ? SPLASHDAM : KAFKA);
                System.out.println("leaders: " + leaders);

                jobs.addAndAwaitWork(JOBS_PER_MOVE);
                MixedCoordinatorsIT.moveLeaders(cluster, topic, leaders.get(topic));
                jobs.addAndAwaitWork(JOBS_PER_MOVE);

                jobs.awaitAllComplete();
            }
            jobs.verify();
        }
        MixedCoordinatorsIT.moveLeaders(cluster, STATE, firstBroker == KAFKA ? SPLASHDAM : KAFKA);
        assertThatTheOtherBrokerResetsAndDeletesTheState();
    }

    private void assertThatTheOtherBrokerResetsAndDeletesTheState() {
        Eventually.get(
                "the workers have left, and the offset is reset",
                () -> cluster.admin()
                        .alterShareGroupOffsets(ShareJobs.GROUP, Map.of(FIRST, 7L))
                        .all());
        assertThat(firstOffset().startOffset()).isEqualTo(7);

        Eventually.get(
                "the group is deleted",
                () -> cluster.admin()
                        .deleteShareGroups(List.of(ShareJobs.GROUP))
                        .all());
        assertThat(firstOffset()).isNull();
    }

    private SharePartitionOffsetInfo firstOffset() {
        var spec = new ListShareGroupOffsetsSpec().topicPartitions(List.of(FIRST));
        return Eventually.get(
                        "the offset is known",
                        () -> cluster.admin()
                                .listShareGroupOffsets(Map.of(ShareJobs.GROUP, spec))
                                .partitionsToOffsetInfo(ShareJobs.GROUP))
                .get(FIRST);
    }

    private void start() throws Exception {
        cluster.add(1, Product.KAFKA, NodeProcess.Roles.BOTH, ShareJobs.BROKER_SETTINGS)
                .start();
        cluster.add(1, Product.SPLASHDAM, NodeProcess.Roles.BROKER, ShareJobs.BROKER_SETTINGS);
        cluster.node(SPLASHDAM).addSettings(ShareJobs.FREQUENT_PRUNING);
        cluster.start();
        cluster.create(new NewTopic(JOBS, 2, (short) 2));
        cluster.create(new NewTopic(GROUPS, 4, (short) 2).configs(Map.of("cleanup.policy", "compact")));
        cluster.create(new NewTopic(STATE, 4, (short) 2).configs(Map.of("retention.ms", "-1")));
    }
}
