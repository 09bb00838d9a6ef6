package io.splashdam.tests.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.process.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Kills workers and nodes while a share group processes jobs. The profile {@code soak} has a million jobs in ten rounds. */
class KilledShareGroupIT {
    private static final int ROUNDS = Soak.size(10, 1);
    private static final int JOBS = Soak.size(1_000_000, 20_000);
    private static final int PARTITIONS = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void eachJobIsAcceptedOrExhaustedAndNoneReturnsAfterItsConfirmation() throws Exception {
        System.out.println("logs in " + directory);
        try (ProcessCluster cluster = new ProcessCluster(directory)) {
            cluster.add(3, Product.SPLASHDAM, NodeProcess.Roles.BOTH, ShareJobs.BROKER_SETTINGS);
            cluster.brokers().forEach(node -> node.addSettings(ShareJobs.FREQUENT_PRUNING));
            cluster.start();
            cluster.create(new NewTopic(ShareJobs.TOPIC, PARTITIONS, (short) 3));
            try (ShareJobs jobs = new ShareJobs(cluster)) {
                jobs.startWorker();
                jobs.startWorker();
                jobs.addAndAwaitWork(PARTITIONS);
                for (int round = 0; round < ROUNDS; round++) {
                    runRound(cluster, jobs, round);
                }
                jobs.verify();
            }
        }
    }

    private static void runRound(ProcessCluster cluster, ShareJobs jobs, int round) throws Exception {
        cluster.start();
        cluster.awaitQuorum();
        int partition = round % PARTITIONS;
        NodeProcess victim =
                round % 2 == 0 ? shareCoordinatorOf(cluster, partition) : leaderOf(cluster, ShareJobs.TOPIC, partition);

        jobs.addAndAwaitWork(JOBS / ROUNDS);
        victim.kill().join();
        jobs.killWorker();

        jobs.startWorker();
        jobs.awaitAllComplete();
    }

    private static NodeProcess shareCoordinatorOf(ProcessCluster cluster, int partition) throws Exception {
        Uuid topicId = cluster.admin()
                .describeTopics(List.of(ShareJobs.TOPIC))
                .allTopicNames()
                .get()
                .get(ShareJobs.TOPIC)
                .topicId();
        int shards = cluster.partitions(ClusterImage.SHARE_STATE_TOPIC).size();
        int shard = ShardPartitioner.of(shards).partitionFor(ShareJobs.GROUP + ":" + topicId + ":" + partition);
        return leaderOf(cluster, ClusterImage.SHARE_STATE_TOPIC, shard);
    }

    private static NodeProcess leaderOf(ProcessCluster cluster, String topic, int partition) throws IOException {
        PartitionMetadata found = cluster.partitions(topic).stream()
                .filter(each -> each.partition() == partition)
                .findFirst()
                .orElseThrow();
        return cluster.node(found.leaderId.orElseThrow());
    }
}
