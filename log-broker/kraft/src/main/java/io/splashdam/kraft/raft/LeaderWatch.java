package io.splashdam.kraft.raft;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.jspecify.annotations.Nullable;

/**
 * Starts an election as soon as a voter loses its connection to the Raft leader, instead of after the fetch timeout. It
 * passes the local Raft client the request that the leader would have sent if it had resigned. That only shortens a timer.
 * If the leader is alive, the other voters reject the pre-vote (KIP-996), and the epoch does not change.
 *
 * <p>The state is owned by the thread that completes the responses.
 */
public final class LeaderWatch implements NetworkChannel {
    private final NetworkChannel network;
    private final Collection<Integer> voterIds;
    private final Time time;

    /** Each request sets the timer anew, so the next one must wait until the timer has expired. */
    private final long intervalMs;

    private volatile @Nullable KafkaRaftClient<?> client;
    private long notBeforeMs = Long.MIN_VALUE;

    /**
     * Wraps the channel of a Raft client.
     *
     * @param voterIds the order in which the voters become candidates, so that they do not split the vote; may be a
     *     thread-safe view that changes
     */
    public LeaderWatch(NetworkChannel network, Collection<Integer> voterIds, QuorumConfig config, Time time) {
        this.network = network;
        this.voterIds = voterIds;
        this.time = time;
        intervalMs = config.electionBackoffMaxMs() + (long) config.retryBackoffMs();
    }

    /** Begins to watch the leader of a voter. */
    public void watch(KafkaRaftClient<?> voter) {
        client = voter;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        return network.send(request).thenApply(response -> {
            if (response.data() instanceof FetchResponseData fetch
                    && fetch.errorCode() == Errors.BROKER_NOT_AVAILABLE.code()) {
                onDisconnected(request.destination());
            }
            return response;
        });
    }

    private void onDisconnected(Node node) {
        KafkaRaftClient<?> voter = client;
        if (voter == null || time.hiResClockMs() < notBeforeMs) {
            return;
        }
        LeaderAndEpoch leader = voter.leaderAndEpoch();
        if (leader.isLeader(node.id())) {
            notBeforeMs = time.hiResClockMs() + intervalMs;
            var _ = voter.handle(new RaftRequest.Inbound(
                    listenerName(),
                    0,
                    ApiKeys.END_QUORUM_EPOCH.latestVersion(),
                    resignation(node, leader.epoch()),
                    time.milliseconds()));
        }
    }

    private EndQuorumEpochRequestData resignation(Node leader, int epoch) {
        var partition = new EndQuorumEpochRequestData.PartitionData()
                .setLeaderId(leader.id())
                .setLeaderEpoch(epoch)
                .setPreferredCandidates(voterIds.stream()
                        .filter(id -> id != leader.id())
                        .map(id -> new EndQuorumEpochRequestData.ReplicaInfo().setCandidateId(id))
                        .toList());
        var request = new EndQuorumEpochRequestData();
        request.topics()
                .add(new EndQuorumEpochRequestData.TopicData()
                        .setTopicName(Topic.CLUSTER_METADATA_TOPIC_NAME)
                        .setPartitions(List.of(partition)));
        request.leaderEndpoints()
                .add(new EndQuorumEpochRequestData.LeaderEndpoint()
                        .setName(listenerName().value())
                        .setHost(leader.host())
                        .setPort(leader.port()));
        return request;
    }

    @Override
    public int newCorrelationId() {
        return network.newCorrelationId();
    }

    @Override
    public ListenerName listenerName() {
        return network.listenerName();
    }

    @Override
    public void close() throws Exception {
        network.close();
    }
}
