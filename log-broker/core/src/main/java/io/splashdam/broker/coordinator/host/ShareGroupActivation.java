package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.Slices;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.supervision.RepeatLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a node or cluster for its first share group (ADR 201). It checks that all brokers serve share groups, raises
 * {@code share.version}, and creates {@code __share_group_state}. Earlier releases cannot be used afterwards.
 *
 * <p>Thread-safe; no method blocks.
 */
public final class ShareGroupActivation {
    private static final RepeatLog log = RepeatLog.of(ShareGroupActivation.class);
    private static final Outcome DONE = new Outcome(ErrorCode.NONE, "", null);
    private static final Outcome DISABLED = new Outcome(
            ErrorCode.UNSUPPORTED_VERSION,
            "Share groups are disabled in this cluster. Set the feature share.version to 1.",
            null);

    private final Supplier<ClusterImage> images;
    private final Controller controller;
    private final Topics topics;
    private final @Nullable Peers peers;

    /** The attempt that concurrent requests share. */
    private final AtomicReference<CompletableFuture<Outcome>> attempt =
            new AtomicReference<>(CompletableFuture.completedFuture(DONE));

    /** @param peers null on a single node */
    public ShareGroupActivation(
            Supplier<ClusterImage> images, Controller controller, Topics topics, @Nullable Peers peers) {
        this.images = images;
        this.controller = controller;
        this.topics = topics;
        this.peers = peers;
    }

    /** Must complete without an error before a share group is created or joined. The error is one for that request. */
    public CompletionStage<Outcome> ensure() {
        ClusterImage image = images.get();
        if (image.topic(ClusterImage.SHARE_STATE_TOPIC) != null) {
            return CompletableFuture.completedFuture(image.allowsShareGroups() ? DONE : DISABLED);
        }
        CompletableFuture<Outcome> next = new CompletableFuture<>();
        CompletableFuture<Outcome> current = attempt.updateAndGet(last -> last.isDone() ? next : last);
        if (current.equals(next)) {
            activate(image)
                    .whenComplete((outcome, failure) ->
                            next.complete(reported(failure == null ? outcome : unavailable(FailureText.of(failure)))));
        }
        return current;
    }

    private CompletionStage<Outcome> activate(ClusterImage image) {
        return checkBrokers(image)
                .thenCompose(checked -> checked.isDone() && !image.allowsShareGroups()
                        ? enable()
                        : CompletableFuture.completedFuture(checked))
                .thenCompose(enabled -> enabled.isDone() ? createTopic() : CompletableFuture.completedFuture(enabled));
    }

    /** Brokers of Splashdam 0.2.0 announce {@code share.version} without serving it, so each broker is asked. */
    private CompletionStage<Outcome> checkBrokers(ClusterImage image) {
        Membership membership = image.membership();
        if (peers == null || membership == null) {
            return CompletableFuture.completedFuture(DONE);
        }
        // While the feature is off, the cluster comes from an earlier release, which an offline broker may still have.
        List<Integer> brokerIds = membership.brokers().values().stream()
                .filter(broker -> broker.id() != image.nodeId())
                .filter(broker -> !broker.isFenced() || !image.allowsShareGroups())
                .map(BrokerImage::id)
                .toList();
        return Slices.map(brokerIds, brokerId -> check(brokerId, peers))
                .thenApply(outcomes -> outcomes.stream()
                        .filter(each -> !each.isDone())
                        .findFirst()
                        .orElse(DONE));
    }

    private static CompletionStage<Outcome> check(int brokerId, Peers peers) {
        return peers.servesShareGroups(brokerId).handle((isServing, failure) -> {
            if (failure != null) {
                return unavailable("Broker " + brokerId + " does not answer. Start it, or remove it from the cluster.");
            }
            return isServing ? DONE : unsupported("Broker " + brokerId + " does not support share groups. Upgrade it.");
        });
    }

    private CompletionStage<Outcome> enable() {
        return controller.enableShareGroups().thenApply(outcome -> switch (outcome.error()) {
            case NONE -> DONE;
            case INVALID_UPDATE_VERSION ->
                unsupported("Not all nodes support share groups. Upgrade them. " + outcome.message());
            default -> unavailable(outcome.message());
        });
    }

    private CompletionStage<Outcome> createTopic() {
        return topics.findOrCreateShareState()
                .thenApply(outcome -> outcome.isDone() ? DONE : unavailable(outcome.message()));
    }

    /** Logs a refusal, because clients do not show its message. */
    private static Outcome reported(Outcome outcome) {
        if (!outcome.isDone()) {
            log.warn("Cannot create the first share group: {}", outcome.message());
        }
        return outcome;
    }

    private static Outcome unsupported(String message) {
        return new Outcome(ErrorCode.UNSUPPORTED_VERSION, message, null);
    }

    private static Outcome unavailable(String message) {
        return new Outcome(ErrorCode.COORDINATOR_NOT_AVAILABLE, message, null);
    }
}
