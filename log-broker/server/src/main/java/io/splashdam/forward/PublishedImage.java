package io.splashdam.forward;

import io.splashdam.cluster.ClusterImage;
import io.splashdam.controller.Controller.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits until the image that this broker has applied meets a condition, without blocking a thread. Thread-safe. */
final class PublishedImage {
    /** The maximum wait for a committed change. It may never appear, because a later change can overwrite it. */
    private static final long MAX_WAIT_MS = 5_000;

    private static final Executor NEXT_CHECK =
            CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Runnable::run);

    private final Supplier<ClusterImage> published;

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
        return await(condition, deadlineIn(MAX_WAIT_MS));
    }

    /** Returns the first image that meets the condition, or the current one when the deadline has passed. */
    CompletableFuture<ClusterImage> await(Predicate<ClusterImage> condition, CompletableFuture<?> deadline) {
        CompletableFuture<ClusterImage> result = new CompletableFuture<>();
        check(condition, deadline, result);
        return result;
    }

    private void check(
            Predicate<ClusterImage> condition, CompletableFuture<?> deadline, CompletableFuture<ClusterImage> result) {
        ClusterImage image = published.get();
        if (deadline.isDone() || condition.test(image)) {
            result.complete(image);
        } else {
            NEXT_CHECK.execute(() -> check(condition, deadline, result));
        }
    }
}
