package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.supervision.RepeatLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Creates {@code __share_group_state} for the first share group of a node or cluster
 * (docs/internals/design/coordinators.md).
 *
 * <p>Thread-safe; no method blocks.
 */
public final class ShareGroupActivation {
    private static final RepeatLog log = RepeatLog.of(ShareGroupActivation.class);
    private static final Outcome DONE = new Outcome(ErrorCode.NONE, "", null);
    private static final Outcome DISABLED = new Outcome(
            ErrorCode.UNSUPPORTED_VERSION,
            "Share groups are disabled in this cluster. Enable them with"
                    + " 'kafka-features.sh --bootstrap-server HOST:PORT upgrade --feature share.version=1'.",
            null);

    private final Supplier<ClusterImage> images;
    private final Topics topics;

    /** The attempt that concurrent requests share. */
    private final AtomicReference<CompletableFuture<Outcome>> attempt =
            new AtomicReference<>(CompletableFuture.completedFuture(DONE));

    public ShareGroupActivation(Supplier<ClusterImage> images, Topics topics) {
        this.images = images;
        this.topics = topics;
    }

    /** Must complete without an error before a share group is created or joined. The error is one for that request. */
    public CompletionStage<Outcome> ensure() {
        ClusterImage image = images.get();
        if (!image.allowsShareGroups()) {
            return CompletableFuture.completedFuture(reported(DISABLED));
        }
        if (image.topic(ClusterImage.SHARE_STATE_TOPIC) != null) {
            return CompletableFuture.completedFuture(DONE);
        }
        CompletableFuture<Outcome> next = new CompletableFuture<>();
        CompletableFuture<Outcome> current = attempt.updateAndGet(last -> last.isDone() ? next : last);
        if (current.equals(next)) {
            createTopic()
                    .whenComplete((outcome, failure) ->
                            next.complete(reported(failure == null ? outcome : unavailable(FailureText.of(failure)))));
        }
        return current;
    }

    private CompletionStage<Outcome> createTopic() {
        return topics.findOrCreateShareState()
                .thenApply(outcome -> outcome.isDone() ? DONE : unavailable(outcome.message()));
    }

    /** Logs a refusal, because clients do not show its message. */
    private static Outcome reported(Outcome outcome) {
        if (!outcome.isDone()) {
            log.warn("Cannot create or join a share group: {}", outcome.message());
        }
        return outcome;
    }

    private static Outcome unavailable(String message) {
        return new Outcome(ErrorCode.COORDINATOR_NOT_AVAILABLE, message, null);
    }
}
