package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.server.RawClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs {@code kafka-streams-groups} of Apache Kafka. */
@Tag("soak")
@Timeout(180)
class StreamsGroupToolIT {
    private static final String CHANGELOG = "app-counts-changelog";

    @Test
    void groupIsDescribedResetAndDeleted() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            String bootstrap = splashdam.listen(0);
            splashdam.client().createTopic("lines", 2, Map.of());
            Broker.of(splashdam).topics().findOrCreateOffsets().join();
            try (RawClient client = new RawClient(bootstrap)) {
                await().untilAsserted(() -> assertThat(client.ask(join(), 1, StreamsGroupHeartbeatResponseData.class)
                                .activeTasks())
                        .isNotEmpty());
                assertThat(tool(
                                bootstrap,
                                "--list --state",
                                "--describe --group app --state --verbose",
                                "--describe --group app --members"))
                        .containsPattern("app +Stable")
                        .contains("thread-1", "ACTIVE: 0:[0,1]");
                client.ask(join().setMemberEpoch(-1).setTopology(null), 1, StreamsGroupHeartbeatResponseData.class);
            }
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                var offset = new OffsetAndMetadata(5);
                admin.alterStreamsGroupOffsets(
                                "app",
                                Map.of(new TopicPartition("lines", 0), offset, new TopicPartition("lines", 1), offset))
                        .all()
                        .get();
            }
            assertThat(tool(
                            bootstrap,
                            "--reset-offsets --group app --input-topic lines --to-earliest --execute",
                            "--delete-offsets --group app --input-topic lines:0",
                            "--delete --group app --delete-all-internal-topics"))
                    .containsPattern("app +lines +1 +0")
                    .contains("Successful", "Deletion of requested streams groups ('app') was successful");
            assertThat(Broker.of(splashdam).image().topic(CHANGELOG)).isNull();
        }
    }

    private static StreamsGroupHeartbeatRequestData join() {
        var subtopology = new Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of("lines"))
                .setStateChangelogTopics(List.of(new TopicInfo().setName(CHANGELOG)));
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId("app")
                .setMemberId("thread-1")
                .setRebalanceTimeoutMs(60_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new Topology().setSubtopologies(List.of(subtopology)));
    }

    private static String tool(String bootstrap, String... lines) throws Exception {
        String prefix = "org.apache.kafka.tools.streams.StreamsGroupCommand --bootstrap-server " + bootstrap + " ";
        return KafkaTool.batch(
                        Stream.of(lines).map(line -> prefix + line + "\n").collect(Collectors.joining()))
                .succeeded()
                .out();
    }
}
