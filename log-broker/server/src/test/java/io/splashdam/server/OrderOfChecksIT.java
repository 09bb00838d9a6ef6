package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopicCollection;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignmentCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Requests to the controller that break several rules at once return the error that Kafka 4.4 detects first. Clients
 * depend on this order: Kafka Connect creates topics with replication factor 3, and continues if the error is
 * TOPIC_ALREADY_EXISTS. The differential test compares many more cases.
 */
@Timeout(60)
class OrderOfChecksIT {
    private static Splashdam splashdam;
    private static RawClient client;

    @BeforeAll
    static void open() {
        splashdam = Splashdam.inMemory();
        client = new RawClient(splashdam.listen(0));
        splashdam.client().createTopicIfAbsent("there", 2, Map.of());
        splashdam.client().createTopicIfAbsent("with.dot", 1, Map.of());
    }

    @AfterAll
    static void close() {
        client.close();
        splashdam.close();
    }

    @Test
    void existingTopicIsReportedBeforeOtherErrors() {
        assertThat(create(topic("there", 1, 3))).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
        assertThat(create(topic("there", 0, 0, "no.such.setting", "1"))).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
        assertThat(create(assigned(topic("there", -1, -1), 0, 77))).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
    }

    @Test
    void newTopicChecksNameThenConfigsThenReplicasAndPartitions() {
        assertThat(create(topic("a/b", 0, 3, "no.such.setting", "1"))).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        assertThat(create(topic("with_dot", 0, 3, "retention.ms", "soon"))).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        assertThat(create(topic("new", 0, 3, "retention.ms", "soon"))).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(create(assigned(topic("new", 1, 1, "retention.ms", null), 5, 77)))
                .isEqualTo(Errors.INVALID_CONFIG);
        assertThat(create(topic("new", 0, 0))).isEqualTo(Errors.INVALID_REPLICATION_FACTOR);
        assertThat(create(topic("new", 0, 3))).isEqualTo(Errors.INVALID_PARTITIONS);
        assertThat(create(topic("new", 1, 3))).isEqualTo(Errors.INVALID_REPLICATION_FACTOR);
        assertThat(create(assigned(topic("new", 1, -1), 5, 77))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(create(assigned(topic("new", -1, -1), 5, 77))).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void metadataTopicCannotBeCreated() {
        String reserved = "__cluster_metadata";
        MetadataRequestData looking = new MetadataRequestData()
                .setAllowAutoTopicCreation(true)
                .setTopics(List.of(new MetadataRequestTopic().setName(reserved)));

        assertThat(create(topic(reserved, 1, 1))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(client.ask(looking, 12, MetadataResponseData.class)
                        .topics()
                        .find(reserved)
                        .errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(Broker.of(splashdam).image().topic(reserved)).isNull();
    }

    @Test
    void internalTopicsCheckThePartitionCountFirst() {
        splashdam.client().createTopicIfAbsent("__consumer_offsets", 4, Map.of());

        assertThat(grow("__consumer_offsets", 4, 1)).isEqualTo(Errors.INVALID_PARTITIONS);
        assertThat(grow("__consumer_offsets", 5, 77)).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertThat(grow("__consumer_offsets", 5, 1)).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void configsAreCheckedBeforeTheTopic() {
        assertThat(replace("nobody", "no.such.setting")).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(replace("nobody", "retention.ms")).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(replace("a/b", "no.such.setting")).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        assertThat(replace("", "retention.ms")).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(change("nobody", "no.such.setting", 0)).containsExactly(Errors.INVALID_CONFIG);
        // Deleting a setting that does not exist is not an error.
        assertThat(change("there", "no.such.setting", 1)).containsExactly(Errors.NONE);
    }

    @Test
    void duplicateConfigChangesAreRejected() {
        assertThat(change("there", "retention.ms", 0, 0))
                .containsExactly(Errors.INVALID_REQUEST, Errors.INVALID_REQUEST);
        assertThat(Broker.of(splashdam).image().topic("there").configs()).isEmpty();
    }

    @Test
    void deletionsWithoutNameAndIdAreAllAnswered() {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData()
                .setTimeoutMs(1_000)
                .setTopics(List.of(new DeleteTopicState().setName(null), new DeleteTopicState().setName(null)));

        assertThat(client.ask(request, 6, DeleteTopicsResponseData.class).responses())
                .extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.INVALID_REQUEST, Errors.INVALID_REQUEST);
    }

    private static CreatableTopic topic(String name, int partitions, int replicas, String... config) {
        CreatableTopicConfigCollection configs = new CreatableTopicConfigCollection();
        if (config.length > 0) {
            configs.add(new CreatableTopicConfig().setName(config[0]).setValue(config[1]));
        }
        return new CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) replicas)
                .setConfigs(configs);
    }

    private static CreatableTopic assigned(CreatableTopic topic, int partition, int broker) {
        CreatableReplicaAssignmentCollection assignments = new CreatableReplicaAssignmentCollection();
        assignments.add(
                new CreatableReplicaAssignment().setPartitionIndex(partition).setBrokerIds(List.of(broker)));
        return topic.setAssignments(assignments);
    }

    private static Errors create(CreatableTopic topic) {
        CreatableTopicCollection topics = new CreatableTopicCollection();
        topics.add(topic);
        CreateTopicsRequestData request =
                new CreateTopicsRequestData().setTopics(topics).setTimeoutMs(1_000);
        return Errors.forCode(client.ask(request, 7, CreateTopicsResponseData.class)
                .topics()
                .find(topic.name())
                .errorCode());
    }

    private static Errors grow(String name, int count, int broker) {
        CreatePartitionsTopicCollection topics = new CreatePartitionsTopicCollection();
        topics.add(new CreatePartitionsTopic()
                .setName(name)
                .setCount(count)
                .setAssignments(List.of(new CreatePartitionsAssignment().setBrokerIds(List.of(broker)))));
        CreatePartitionsRequestData request =
                new CreatePartitionsRequestData().setTopics(topics).setTimeoutMs(1_000);
        return Errors.forCode(client.ask(request, 3, CreatePartitionsResponseData.class)
                .results()
                .get(0)
                .errorCode());
    }

    private static Errors replace(String topic, String setting) {
        var configs = new AlterConfigsRequestData.AlterableConfigCollection();
        configs.add(
                new AlterConfigsRequestData.AlterableConfig().setName(setting).setValue("1000"));
        var resources = new AlterConfigsRequestData.AlterConfigsResourceCollection();
        resources.add(new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType((byte) 2)
                .setResourceName(topic)
                .setConfigs(configs));
        AlterConfigsRequestData request = new AlterConfigsRequestData().setResources(resources);
        return Errors.forCode(client.ask(request, 2, AlterConfigsResponseData.class)
                .responses()
                .get(0)
                .errorCode());
    }

    /**
     * Sends an IncrementalAlterConfigs request.
     *
     * @param operations the request contains one resource for each of them
     */
    private static Stream<Errors> change(String topic, String setting, int... operations) {
        AlterConfigsResourceCollection resources = new AlterConfigsResourceCollection();
        for (int operation : operations) {
            AlterableConfigCollection configs = new AlterableConfigCollection();
            configs.add(new AlterableConfig()
                    .setName(setting)
                    .setConfigOperation((byte) operation)
                    .setValue("1000"));
            resources.add(new AlterConfigsResource()
                    .setResourceType((byte) 2)
                    .setResourceName(topic)
                    .setConfigs(configs));
        }
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData().setResources(resources);
        return client.ask(request, 1, IncrementalAlterConfigsResponseData.class).responses().stream()
                .map(each -> Errors.forCode(each.errorCode()));
    }
}
