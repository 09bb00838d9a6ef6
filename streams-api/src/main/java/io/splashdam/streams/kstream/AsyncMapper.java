package io.splashdam.streams.kstream;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Requests the new value of a record from a service, for example {@code (key, value, call) ->
 * client.sendAsync(request(value, call.id()), …)}.
 *
 * <p>The mapper is called on a stream thread and must not block. The stage may complete on any thread. An exception
 * counts as a failed call. After a crash, a completed call may be repeated with the same {@link AsyncCall#id}.
 *
 * <p>Run a blocking client with {@code CompletableFuture.supplyAsync(work, Thread::startVirtualThread)}. The default
 * executor has too few threads for concurrent calls.
 */
@FunctionalInterface
public interface AsyncMapper<K, V, R> {
    /**
     * Starts the call and returns a stage that completes with the new value.
     *
     * @param key null if the record has no key
     * @param value null if the record has no value
     */
    CompletionStage<? extends @Nullable R> apply(K key, V value, AsyncCall call);
}
