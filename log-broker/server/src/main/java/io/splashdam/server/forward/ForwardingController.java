package io.splashdam.server.forward;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.broker.controller.ConfigUpdate;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.FeatureChange;
import io.splashdam.broker.controller.SecurityChanges;
import io.splashdam.broker.controller.Topics.NewTopic;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Changes the metadata of a cluster by sending Kafka's requests to its active controller. A change completes when this
 * broker has applied it, so the caller can use a new topic at once. If the broker is far behind, a committed change
 * completes after a limited time, and the outcome may lack the topic. Thread-safe.
 */
public final class ForwardingController implements Controller {
    /** The time that the controller may take for a request. */
    static final int TIMEOUT_MS = 30_000;

    private static final short DELETE_TOPICS_VERSION = 6;
    private static final short CREATE_PARTITIONS_VERSION = 3;
    private static final short UPDATE_FEATURES_VERSION = 2;

    private final BiFunction<ByteBuffer, @Nullable Caller, CompletableFuture<ByteBuffer>> forward;
    private final ControllerClient client;
    private final PublishedImage published;
    private final TopicCreation creation;
    private final ConfigForwarding configs;
    private final Supplier<CompletableFuture<Long>> nextProducerId;
    private final LongSupplier producerIdsEnd;

    /**
     * Creates the controller for a broker that has just registered.
     *
     * @param forward sends the header and body of a request to the active controller, and returns those of the response
     * @param published returns the last image that this broker has applied
     * @param nextProducerId returns an id from the block that the controller has allocated to this broker
     */
    public ForwardingController(
            BiFunction<ByteBuffer, @Nullable Caller, CompletableFuture<ByteBuffer>> forward,
            Supplier<ClusterImage> published,
            Supplier<CompletableFuture<Long>> nextProducerId,
            LongSupplier producerIdsEnd) {
        this.forward = forward;
        this.client = new ControllerClient(request -> forward.apply(request, null));
        this.published = new PublishedImage(published);
        this.creation = new TopicCreation(client, this.published);
        this.configs = new ConfigForwarding(client, this.published);
        this.nextProducerId = nextProducerId;
        this.producerIdsEnd = producerIdsEnd;
    }

    private ForwardingController(ForwardingController broker, Caller caller) {
        forward = broker.forward;
        client = new ControllerClient(request -> broker.forward.apply(request, caller));
        published = broker.published;
        creation = broker.creation.through(client);
        configs = new ConfigForwarding(client, published);
        nextProducerId = broker.nextProducerId;
        producerIdsEnd = broker.producerIdsEnd;
    }

    @Override
    public Controller onBehalfOf(Caller caller) {
        return new ForwardingController(this, caller);
    }

    /** Must be called after the broker has applied an image. Completes the changes that it contains, on this thread. */
    public void onImageApplied() {
        published.onChanged();
    }

    @Override
    public long committedChanges() {
        return Objects.requireNonNull(published.current().membership()).metadataOffset() + 1;
    }

    @Override
    public CompletableFuture<Outcome> createTopic(NewTopic topic, boolean validateOnly) {
        return creation.create(topic, validateOnly);
    }

    @Override
    public CompletableFuture<Outcome> deleteTopic(String name) {
        return delete(new DeleteTopicState().setName(name));
    }

    @Override
    public CompletableFuture<Outcome> deleteTopic(UUID id) {
        return delete(
                new DeleteTopicState().setTopicId(new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits())));
    }

    private CompletableFuture<Outcome> delete(DeleteTopicState topic) {
        ClusterImage before = published.current();
        var request = new DeleteTopicsRequestData().setTopics(List.of(topic)).setTimeoutMs(TIMEOUT_MS);
        return client.call(request, DELETE_TOPICS_VERSION, DeleteTopicsResponseData.class, response -> {
            var result = response.responses().iterator().next();
            UUID id = new UUID(
                    result.topicId().getMostSignificantBits(), result.topicId().getLeastSignificantBits());
            Outcome outcome = ControllerClient.outcomeOf(result.errorCode(), result.errorMessage());
            return published.awaitChange(with(outcome, before.topic(id)), false, image -> image.topic(id) == null);
        });
    }

    @Override
    public CompletableFuture<Outcome> addPartitions(
            String name, int total, @Nullable List<List<Integer>> assignments, boolean validateOnly) {
        var topic = new CreatePartitionsTopic()
                .setName(name)
                .setCount(total)
                .setAssignments(assignments == null ? null : toWire(assignments));
        var request =
                new CreatePartitionsRequestData().setValidateOnly(validateOnly).setTimeoutMs(TIMEOUT_MS);
        request.topics().add(topic);
        return client.call(request, CREATE_PARTITIONS_VERSION, CreatePartitionsResponseData.class, response -> {
            var result = response.results().get(0);
            Outcome outcome = ControllerClient.outcomeOf(result.errorCode(), result.errorMessage());
            return withTopic(
                    name,
                    validateOnly,
                    published.awaitChange(outcome, validateOnly, image -> partitionCount(image, name) >= total));
        });
    }

    private static List<CreatePartitionsAssignment> toWire(List<List<Integer>> assignments) {
        return assignments.stream()
                .map(brokers -> new CreatePartitionsAssignment().setBrokerIds(brokers))
                .toList();
    }

    private static int partitionCount(ClusterImage image, String name) {
        TopicImage topic = image.topic(name);
        return topic == null ? 0 : topic.partitions();
    }

    @Override
    public CompletableFuture<Outcome> configureTopic(String name, ConfigUpdate update, boolean validateOnly) {
        return withTopic(name, validateOnly, configs.configure(ConfigResource.topic(name), update, validateOnly));
    }

    @Override
    public CompletableFuture<Outcome> configureBroker(String broker, ConfigUpdate update, boolean validateOnly) {
        return configs.configure(ConfigResource.broker(broker), update, validateOnly);
    }

    @Override
    public CompletableFuture<Outcome> configureGroup(String group, ConfigUpdate update, boolean validateOnly) {
        return configs.configure(ConfigResource.group(group), update, validateOnly);
    }

    @Override
    public CompletableFuture<Outcome> setTransactionVersion(int level, FeatureChange how, boolean validateOnly) {
        byte upgradeType = switch (how) {
            case UPGRADE -> 1;
            case SAFE_DOWNGRADE -> 2;
            case UNSAFE_DOWNGRADE -> 3;
        };
        var request =
                new UpdateFeaturesRequestData().setValidateOnly(validateOnly).setTimeoutMs(TIMEOUT_MS);
        request.featureUpdates()
                .add(new FeatureUpdateKey()
                        .setFeature(TransactionVersion.FEATURE)
                        .setMaxVersionLevel((short) level)
                        .setUpgradeType(upgradeType));
        return client.call(request, UPDATE_FEATURES_VERSION, UpdateFeaturesResponseData.class, response -> {
            Outcome outcome = ControllerClient.outcomeOf(response.errorCode(), response.errorMessage());
            return published.awaitChange(
                    outcome, validateOnly, image -> image.features().transactionVersion() == level);
        });
    }

    @Override
    public SecurityChanges security() {
        return new SecurityForwarding(client, published);
    }

    @Override
    public CompletableFuture<Long> nextProducerId() {
        return nextProducerId.get();
    }

    @Override
    public long producerIdsEnd() {
        return producerIdsEnd.getAsLong();
    }

    private CompletableFuture<Outcome> withTopic(String name, boolean validateOnly, CompletableFuture<Outcome> change) {
        return validateOnly
                ? change
                : change.thenApply(outcome -> with(outcome, published.current().topic(name)));
    }

    private static Outcome with(Outcome outcome, @Nullable TopicImage topic) {
        return outcome.isDone() ? new Outcome(ErrorCode.NONE, "", topic) : outcome;
    }
}
