package io.splashdam.server.api.request;

import io.splashdam.broker.coordinator.Slices;
import io.splashdam.server.net.Turns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Creates and combines the results of asynchronous operations. */
public final class Futures {
    private Futures() {}

    /** Returns a completed stage. */
    public static <R> CompletionStage<R> completed(R response) {
        return CompletableFuture.completedFuture(response);
    }

    /** Passes each item to {@code action}, in several turns if that takes long. Stops if the connection closes. */
    public static <T> CompletionStage<Boolean> inTurns(Turns turns, List<T> items, Consumer<T> action) {
        var done = new CompletableFuture<Boolean>();
        var remaining = new ArrayDeque<>(items);
        turns.repeat(
                () -> {
                    if (!remaining.isEmpty()) {
                        action.accept(remaining.element());
                        remaining.remove();
                    }
                    return !remaining.isEmpty();
                },
                isComplete -> {
                    if (isComplete) {
                        done.complete(true);
                    }
                });
        return done;
    }

    /**
     * Completes when all parts have completed. Passes their results to {@code combine}, in the order of {@code parts}.
     */
    public static <T, R> CompletionStage<R> combine(
            List<? extends CompletionStage<T>> parts, Function<List<T>, R> combine) {
        return Slices.<T>gather(new ArrayList<>(parts.size()), parts).thenApply(combine);
    }
}
