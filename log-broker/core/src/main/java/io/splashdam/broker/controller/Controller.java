package io.splashdam.broker.controller;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Changes the cluster metadata. A request completes when this broker has applied its change. Thread-safe. */
public interface Controller {
    /**
     * Holds the result of a request.
     *
     * @param error NONE if the request succeeded
     * @param message explains the error; empty on success
     * @param topic the topic after the change; null if the request failed, was only validated, or is not about a topic
     */
    record Outcome(
            ErrorCode error, String message, @Nullable TopicImage topic) {
        /** Returns whether the request succeeded. */
        public boolean isDone() {
            return error.isNone();
        }
    }

    /**
     * Returns the number of committed metadata commands, including the starts of this node. Can be called by any
     * thread.
     */
    long committedChanges();

    /**
     * Creates a topic. The caller has already checked its name and settings, and has filled in the number of partitions.
     * With a replication factor of -1 and no assignments, {@link Topics#automaticReplicationFactor} applies.
     */
    CompletableFuture<Outcome> createTopic(Topics.NewTopic topic, boolean validateOnly);

    /** Deletes the topic with this name. */
    CompletableFuture<Outcome> deleteTopic(String name);

    /** Deletes the topic with this id. */
    CompletableFuture<Outcome> deleteTopic(UUID id);

    /** Changes the settings of a topic. */
    CompletableFuture<Outcome> configureTopic(String name, ConfigUpdate update, boolean validateOnly);

    /**
     * Changes dynamic broker settings.
     *
     * @param broker this node's id, or empty for the default of all brokers
     */
    CompletableFuture<Outcome> configureBroker(String broker, ConfigUpdate update, boolean validateOnly);

    /** Changes the settings of a consumer group. The group coordinator reads them from the image. */
    CompletableFuture<Outcome> configureGroup(String group, ConfigUpdate update, boolean validateOnly);

    /**
     * Changes the level of the feature {@code transaction.version}. The caller has already checked that the level is
     * supported.
     */
    CompletableFuture<Outcome> setTransactionVersion(int level, FeatureChange how, boolean validateOnly);

    /**
     * Adds partitions to a topic.
     *
     * @param total the number of partitions after the change
     * @param assignments the brokers of each new partition; null if the controller assigns them
     */
    CompletableFuture<Outcome> addPartitions(
            String name, int total, @Nullable List<List<Integer>> assignments, boolean validateOnly);

    /** Returns a view whose requests the controller of a cluster authorizes as those of a client, and not of this broker (KIP-590). */
    default Controller onBehalfOf(Caller caller) {
        return this;
    }

    /** Returns the operations on users, ACLs and quotas. */
    SecurityChanges security();

    /** Returns a new producer id, which is never returned again. */
    CompletableFuture<Long> nextProducerId();

    /** Returns the lowest producer id that no broker has reserved, as far as this one knows. */
    long producerIdsEnd();
}
