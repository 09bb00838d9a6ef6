package io.splashdam.server.forward;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.Controller.Outcome;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits until the image that this broker has applied meets a condition, without blocking a thread. Thread-safe. */
final class PublishedImage {
    /** The maximum wait for a committed change. It may never appear, because a later change can overwrite it. */
    private static final long MAX_WAIT_MS = 5_000;

    private final Supplier<ClusterImage> published;
    private final Map<CompletableFuture<ClusterImage>, Predicate<ClusterImage>> waiting = new ConcurrentHashMap<>();

    PublishedImage(Supplier<ClusterImage> published) {
        this.published = published;
    }

    /** Returns a future that completes after this time. */
    static CompletableFuture<Boolean> deadlineIn(long delayMs) {
        return new CompletableFuture<Boolean>().completeOnTimeout(true, delayMs, TimeUnit.MILLISECONDS);
    }

    ClusterImage current() {
        return published.get();
    }

    /** Returns the outcome of a request once its change is visible, or at once if it has not changed anything. */
    CompletableFuture<Outcome> awaitChange(Outcome outcome, boolean validateOnly, Predicate<ClusterImage> isVisible) {
        return outcome.isDone() && !validateOnly
                ? await(isVisible).thenApply(image -> outcome)
                : CompletableFuture.completedFuture(outcome);
    }

    /** Returns the first image that meets the condition, or the current one after {@link #MAX_WAIT_MS}. */
    CompletableFuture<ClusterImage> await(Predicate<ClusterImage> condition) {
        CompletableFuture<Boolean> deadline = deadlineIn(MAX_WAIT_MS);
        // A pending deadline would keep the image in memory.
        return await(condition, deadline).whenComplete((image, failure) -> deadline.complete(true));
    }

    /** Returns the first image that meets the condition, or the current one when the deadline has passed. */
    CompletableFuture<ClusterImage> await(Predicate<ClusterImage> condition, CompletableFuture<?> deadline) {
        CompletableFuture<ClusterImage> result = new CompletableFuture<>();
        waiting.put(result, condition);
        check(result, condition);
        if (!result.isDone()) {
            var _ = deadline.thenRun(() -> check(result, image -> true));
        }
        return result;
    }

    /** Completes the waits whose condition the current image meets. */
    void onChanged() {
        waiting.forEach(this::check);
    }

    private void check(CompletableFuture<ClusterImage> result, Predicate<ClusterImage> condition) {
        ClusterImage image = published.get();
        if (condition.test(image)) {
            waiting.remove(result);
            result.complete(image);
        }
    }
}
