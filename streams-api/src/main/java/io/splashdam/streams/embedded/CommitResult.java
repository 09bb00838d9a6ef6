package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.local.LocalException;
import io.splashdam.streams.engine.log.LogAccessFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Waits for the commit of an application that runs in the broker's process. */
final class CommitResult {
    private CommitResult() {}

    /**
     * Waits for the commit and returns its result. Exceptions of the broker are thrown unchanged.
     *
     * @throws LogAccessFailure if the group has members. These process the same records, so a restart would process
     *     them twice.
     */
    static <T> T await(String group, CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof LocalException refused && refused.error() == ErrorCode.UNKNOWN_MEMBER_ID) {
                throw LogAccessFailure.otherInstance(
                        "Another instance of " + group
                                + " runs elsewhere, so this one cannot run in the broker's process."
                                + " Stop the other instance, or connect this one with bootstrap.servers too",
                        refused);
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
