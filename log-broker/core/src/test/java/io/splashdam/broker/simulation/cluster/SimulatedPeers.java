package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsResponse;
import io.splashdam.broker.follower.LeaderConnection;
import io.splashdam.broker.follower.LeaderConnection.Diverged;
import io.splashdam.broker.follower.LeaderConnection.Fetched;
import io.splashdam.broker.follower.LeaderConnection.OutOfRange;
import io.splashdam.broker.follower.LeaderConnection.Position;
import io.splashdam.broker.follower.LeaderConnection.Records;
import io.splashdam.broker.local.BrokerRequests;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.ReplicaLog;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Sends the requests of one broker process to other brokers, and handles them there. */
final class SimulatedPeers implements Peers {
    private final Cluster cluster;
    private final SimulatedProcess process;

    SimulatedPeers(Cluster cluster, SimulatedProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    @Override
    public CompletableFuture<Map<SharePartitionKey, SharePersister.Result>> sendShareState(
            int brokerId, List<StateRequest> requests) {
        throw new AssertionError("Expected no share groups in the simulation, but got " + requests);
    }

    @Override
    public LeaderConnection connectToLeader(int leaderId, long brokerEpoch) {
        return new LeaderConnection() {
            private final Map<TopicIdPartition, Position> session = new HashMap<>();
            private final Map<TopicIdPartition, Fetched> sent = new HashMap<>();

            /** Omits the partitions without news, as a fetch session does. */
            private Map<TopicIdPartition, Fetched> news(Map<TopicIdPartition, Fetched> response) {
                Map<TopicIdPartition, Fetched> news = new LinkedHashMap<>(response);
                response.forEach((id, fetched) -> {
                    if (!(fetched instanceof Records records)
                            || records.batches().hasRemaining()) {
                        sent.remove(id);
                    } else if (fetched.equals(sent.put(id, fetched))) {
                        news.remove(id);
                    }
                });
                return news;
            }

            @Override
            public void fetch(
                    Map<TopicIdPartition, Position> all,
                    Set<TopicIdPartition> changed,
                    int maxWaitMs,
                    Callback callback) {
                (session.isEmpty() ? all.keySet() : changed)
                        .forEach(id -> session.compute(id, (key, old) -> all.get(id)));
                if (!session.equals(all)) {
                    throw new AssertionError("Expected the session to have " + all + ", but it has " + session);
                }
                sent.keySet().retainAll(all.keySet());
                List<Position> positions = List.copyOf(all.values());
                cluster.call(
                        process,
                        leaderId,
                        leader -> new ServedFetch(cluster.time, leader, process.host(), brokerEpoch, positions)
                                .serve(maxWaitMs),
                        response -> {
                            if (response.values().stream()
                                    .anyMatch(each -> each instanceof Diverged || each instanceof OutOfRange)) {
                                cluster.beforeLogChange(process.host());
                            }
                            cluster.machine(process.host())
                                    .bandwidth
                                    .transfer(
                                            process,
                                            bytesOf(response),
                                            () -> callback.onResponse(news(response), () -> {}));
                        },
                        () -> callback.onFailure("no response"));
            }

            @Override
            public void close() {
                // A response may already be on its way to the callback.
            }
        };
    }

    private static long bytesOf(Map<TopicIdPartition, Fetched> response) {
        return response.values().stream()
                .mapToLong(each ->
                        each instanceof Records records ? records.batches().remaining() : 0)
                .sum();
    }

    @Override
    public CompletableFuture<List<Map<TopicPartition, ErrorCode>>> writeTxnMarkers(
            int brokerId, List<Markers> markers) {
        return call(brokerId, broker -> all(markers, each -> write(broker, each)));
    }

    private static CompletionStage<Map<TopicPartition, ErrorCode>> write(SimulatedBroker broker, Markers markers) {
        List<TopicPartition> names = List.copyOf(markers.partitions());
        return all(names, name -> broker.coordinators.markers().write(name, markers.marker()))
                .thenApply(errors -> byPartition(names, name -> errors.get(names.indexOf(name))));
    }

    @Override
    public CompletableFuture<List<Map<TopicPartition, ErrorCode>>> addPartitionsToTxn(
            int brokerId, List<AddPartitionsRequest> transactions) {
        return call(brokerId, broker -> all(transactions, each -> add(broker, each)));
    }

    private static CompletionStage<Map<TopicPartition, ErrorCode>> add(
            SimulatedBroker broker, AddPartitionsRequest request) {
        CompletableFuture<AddPartitionsResponse> result = new CompletableFuture<>();
        if (request.isVersion2()) {
            broker.coordinators.transactions().add(request, result::complete);
        } else {
            broker.coordinators.transactions().verify(request, result::complete);
        }
        return result.thenApply(response -> byPartition(request.partitions(), response::of));
    }

    @Override
    public CompletableFuture<OptionalLong> wallClockOf(int brokerId) {
        InstantSource clock = cluster.machine(brokerId).wallClock();
        return call(brokerId, broker -> CompletableFuture.completedFuture(OptionalLong.of(clock.millis())));
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ReplicaLog>> logsOf(
            int brokerId, Map<TopicIdPartition, Integer> leaderEpochs) {
        return call(brokerId, broker -> {
            Map<TopicIdPartition, ReplicaLog> logs = new HashMap<>();
            leaderEpochs.forEach((id, epoch) -> {
                Partition replica = broker.partitions.of(id.topicId(), id.partition());
                ReplicaLog log = replica == null ? null : replica.describeLog(epoch);
                if (log != null) {
                    logs.put(id, ReplicaLog.decode(log.encode()));
                }
            });
            return CompletableFuture.completedFuture(logs);
        });
    }

    private static Map<TopicPartition, ErrorCode> byPartition(
            Collection<TopicPartition> names, Function<TopicPartition, ErrorCode> error) {
        return names.stream().collect(Collectors.toMap(name -> name, error));
    }

    private static <Q, R> CompletionStage<List<R>> all(List<Q> requests, Function<Q, CompletionStage<R>> handler) {
        List<CompletableFuture<R>> results = requests.stream()
                .map(handler)
                .map(CompletionStage::toCompletableFuture)
                .toList();
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(done -> results.stream().map(CompletableFuture::join).toList());
    }

    private <R> CompletableFuture<R> call(int brokerId, Function<SimulatedBroker, CompletionStage<R>> request) {
        CompletableFuture<R> result = new CompletableFuture<>();
        cluster.call(
                process,
                brokerId,
                request,
                result::complete,
                () -> result.completeExceptionally(new TimeoutException()));
        return result;
    }

    @Override
    public void close() {}

    @Override
    public BrokerRequests clientRequests() {
        throw new UnsupportedOperationException("A simulated broker has no in-process client");
    }
}
