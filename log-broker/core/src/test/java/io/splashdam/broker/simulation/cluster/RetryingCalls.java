package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sends a client's requests to the leaders of partitions, and repeats them after the errors that Kafka's clients retry. */
final class RetryingCalls {
    private static final int BACKOFF_MS = 50;
    private static final Set<ErrorCode> RETRIABLE = Set.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.CONCURRENT_TRANSACTIONS,
            ErrorCode.UNSTABLE_OFFSET_COMMIT);

    private final Cluster cluster;
    private final Runnable onFatalError;

    RetryingCalls(Cluster cluster, Runnable onFatalError) {
        this.cluster = cluster;
        this.onFatalError = onFatalError;
    }

    <R> void send(
            TopicPartition to,
            Function<SimulatedBroker, CompletionStage<R>> request,
            Function<R, ErrorCode> errorOf,
            Consumer<R> onSuccess) {
        Runnable retry = () -> cluster.clients.after(BACKOFF_MS, () -> send(to, request, errorOf, onSuccess));
        Consumer<R> onResponse = response -> {
            ErrorCode error = errorOf.apply(response);
            cluster.time.trace(() -> "response for " + to + ": " + response);
            if (error.isNone()) {
                onSuccess.accept(response);
            } else if (RETRIABLE.contains(error)) {
                retry.run();
            } else {
                cluster.time.count(error.name(), to);
                onFatalError.run();
            }
        };
        cluster.call(cluster.clients, cluster.findLeader(to), request, onResponse, retry);
    }
}
