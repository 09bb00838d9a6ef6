package io.splashdam.broker.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Asks a coordinator about many keys, a few at a time, so that the requests of other clients get in between. */
public final class Slices {
    private static final int KEYS = 128;

    private Slices() {}

    /** Returns the results in the order of the keys. {@code ask} may be called by any thread. */
    public static <K, R> CompletionStage<List<R>> map(List<K> keys, Function<K, CompletionStage<R>> ask) {
        CompletionStage<List<R>> results = CompletableFuture.completedFuture(new ArrayList<>());
        for (int from = 0; from < keys.size(); from += KEYS) {
            List<K> slice = keys.subList(from, Math.min(keys.size(), from + KEYS));
            results = results.thenCompose(
                    before -> gather(before, slice.stream().map(ask).toList()));
        }
        return results;
    }

    /** Adds the results of {@code parts} to a list, in their order. */
    public static <R> CompletionStage<List<R>> gather(List<R> into, List<? extends CompletionStage<R>> parts) {
        CompletionStage<List<R>> gathered = CompletableFuture.completedFuture(into);
        for (CompletionStage<R> part : parts) {
            gathered = gathered.thenCombine(part, (list, result) -> {
                list.add(result);
                return list;
            });
        }
        return gathered;
    }
}
