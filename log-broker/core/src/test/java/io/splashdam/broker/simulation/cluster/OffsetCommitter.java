package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.partition.Partition;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Commits rising offsets for a group, and checks that each later coordinator returns the acknowledged ones. */
final class OffsetCommitter implements Client {
    private final Cluster cluster;
    private final RetryingCalls calls;
    private final String group;
    private final TopicPartition shard;
    private long acknowledged = FetchOffsetsResponse.NO_OFFSET;
    private int acknowledgingEpoch;
    private boolean isStopped;
    private boolean isDone;

    /** Holds a response with the leader epoch of its coordinator. */
    private record InEpoch<R>(int epoch, R response) {}

    OffsetCommitter(Cluster cluster, String group) {
        this.cluster = cluster;
        this.group = group;
        this.shard = Workload.shardOf(ClusterImage.OFFSETS_TOPIC, group);
        this.calls = new RetryingCalls(cluster, () -> {
            throw new AssertionError("Expected only retriable errors for the group " + group);
        });
        commit();
    }

    /** The offset is determined on arrival, because Kafka's protocol lets a delayed commit overwrite a newer one. */
    private void commit() {
        calls.send(
                shard,
                broker -> inEpoch(
                        broker, broker.coordinators.groups().commitOffsets(request(cluster, group, acknowledged + 1))),
                result -> result.response().errors().get(0),
                result -> {
                    acknowledged++;
                    acknowledgingEpoch = result.epoch();
                    cluster.time.count("offset committed", acknowledged);
                    cluster.clients.after(cluster.time.between(0, 400), this::fetch);
                });
    }

    private void fetch() {
        calls.send(
                shard,
                broker ->
                        inEpoch(broker, broker.coordinators.groups().fetchOffsets(FetchOffsetsRequest.of(group, null))),
                result -> result.response().error(),
                this::onFetched);
    }

    /** As in Kafka, a former coordinator returns old offsets until it learns of its successor. */
    private void onFetched(InEpoch<FetchOffsetsResponse> result) {
        long offset = offsetOf(result.response());
        if (offset < acknowledged
                && result.epoch() >= acknowledgingEpoch
                && cluster.history.of(shard).isProtected()) {
            throw new AssertionError("OffsetCommitter: " + shard + " returns the offset " + offset
                    + ", but has acknowledged " + acknowledged);
        }
        isDone = isStopped;
        if (!isDone) {
            commit();
        }
    }

    private <R> CompletionStage<InEpoch<R>> inEpoch(SimulatedBroker broker, CompletionStage<R> response) {
        Partition leader = broker.leader(shard);
        return response.thenApply(each -> new InEpoch<>(leader == null ? -1 : leader.leaderEpoch(), each));
    }

    static CommitRequest request(Cluster cluster, String group, long offset) {
        TopicImage topic = cluster.history.image().topic(Workload.EVENTS);
        return new CommitRequest(
                group,
                -1,
                "",
                null,
                CommitRequest.BROKER_RETENTION,
                List.of(new CommitRequest.PartitionCommit(topic.name(), topic.id(), 0, offset, -1, "")));
    }

    static long offsetOf(FetchOffsetsResponse response) {
        return response.offsets().isEmpty()
                ? FetchOffsetsResponse.NO_OFFSET
                : response.offsets().get(0).offset();
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    @Override
    public boolean isDone() {
        return isDone;
    }
}
