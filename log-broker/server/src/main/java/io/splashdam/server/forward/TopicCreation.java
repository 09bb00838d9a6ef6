package io.splashdam.server.forward;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.controller.Topics.NewTopic;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.jspecify.annotations.Nullable;

/** Creates topics through the controller of a cluster, and chooses their replication factor if none is given. Thread-safe. */
final class TopicCreation {
    private static final short VERSION = 7;

    /**
     * The time after the start of this broker in which further voters are expected to register as brokers. The metadata does
     * not contain the roles of a voter. A quorum only forms while all its nodes are running, so a voter that has not
     * registered after this time is taken to be a controller only.
     */
    private static final long REGISTRATION_PERIOD_MS = 20_000;

    private final ControllerClient client;
    private final PublishedImage published;
    private final CompletableFuture<?> registrationDeadline;

    TopicCreation(ControllerClient client, PublishedImage published) {
        this(client, published, PublishedImage.deadlineIn(REGISTRATION_PERIOD_MS));
    }

    private TopicCreation(
            ControllerClient client, PublishedImage published, CompletableFuture<?> registrationDeadline) {
        this.registrationDeadline = registrationDeadline;
        this.client = client;
        this.published = published;
    }

    TopicCreation through(ControllerClient other) {
        return new TopicCreation(other, published, registrationDeadline);
    }

    CompletableFuture<Outcome> create(NewTopic topic, boolean validateOnly) {
        if (topic.replicationFactor() != -1) {
            return create(topic, topic.replicationFactor(), validateOnly);
        }
        return published
                .await(TopicCreation::hasExpectedBrokers, registrationDeadline)
                .thenCompose(image -> create(topic, Topics.automaticReplicationFactor(image), validateOnly));
    }

    private static boolean hasExpectedBrokers(ClusterImage image) {
        Membership membership = Objects.requireNonNull(image.membership());
        return membership.brokers().size() >= Math.min(Topics.PREFERRED_REPLICATION_FACTOR, membership.voterCount());
    }

    private CompletableFuture<Outcome> create(NewTopic topic, int replicationFactor, boolean validateOnly) {
        CreateTopicsRequestData request = new CreateTopicsRequestData()
                .setValidateOnly(validateOnly)
                .setTimeoutMs(ForwardingController.TIMEOUT_MS);
        request.topics().add(toWire(topic, replicationFactor));
        return client.call(request, VERSION, CreateTopicsResponseData.class, response -> {
            CreatableTopicResult result = response.topics().iterator().next();
            Outcome outcome = ControllerClient.outcomeOf(result.errorCode(), result.errorMessage());
            if (outcome.error() == ErrorCode.TOPIC_ALREADY_EXISTS) {
                // Another broker has created the topic, and the caller is about to use it.
                return awaitTopic(outcome, image -> image.topic(topic.name()));
            }
            UUID id = new UUID(
                    result.topicId().getMostSignificantBits(), result.topicId().getLeastSignificantBits());
            return outcome.isDone() && !validateOnly
                    ? awaitTopic(outcome, image -> image.topic(id))
                    : CompletableFuture.completedFuture(withRemedy(outcome, replicationFactor));
        });
    }

    private CompletableFuture<Outcome> awaitTopic(Outcome outcome, Function<ClusterImage, @Nullable TopicImage> topic) {
        return published
                .await(image -> topic.apply(image) != null)
                .thenApply(image -> new Outcome(outcome.error(), outcome.message(), topic.apply(image)));
    }

    private Outcome withRemedy(Outcome outcome, int replicationFactor) {
        int brokers = Objects.requireNonNull(published.current().membership())
                .brokers()
                .size();
        if (outcome.error() != ErrorCode.INVALID_REPLICATION_FACTOR || replicationFactor <= brokers) {
            return outcome;
        }
        String present = brokers == 1 ? "is 1 broker; use 1" : "are " + brokers + " brokers; use at most " + brokers;
        return new Outcome(
                outcome.error(),
                "Replication factor was " + replicationFactor + ", but there " + present + ", or add brokers.",
                null);
    }

    private static CreatableTopic toWire(NewTopic topic, int replicationFactor) {
        boolean isAssigned = !topic.assignments().isEmpty();
        CreatableTopic wire = new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(isAssigned ? -1 : topic.partitions())
                .setReplicationFactor((short) (isAssigned ? -1 : Math.min(replicationFactor, Short.MAX_VALUE)));
        for (Topics.PartitionReplicas replicas : topic.assignments()) {
            wire.assignments()
                    .add(new CreatableReplicaAssignment()
                            .setPartitionIndex(replicas.partition())
                            .setBrokerIds(replicas.brokers()));
        }
        topic.configs()
                .forEach((name, value) -> wire.configs()
                        .add(new CreatableTopicConfig().setName(name).setValue(value)));
        return wire;
    }
}
