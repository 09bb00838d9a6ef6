package io.splashdam.kraft.raft;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.server.common.KRaftVersion;

/**
 * Keeps Kafka's Raft client from learning the id of a leader without its address, which makes version 4.4 fail. This affects a
 * node that has not fetched the current voters yet, if it restarts or if the leader resigns. Thread-safe.
 */
public final class UnknownLeaderGuard {
    private final KafkaRaftClient<?> client;
    private final ListenerName listener;
    private final int nodeId;

    /** Creates the guard for a client that has not been initialized yet. */
    public UnknownLeaderGuard(KafkaRaftClient<?> client, ListenerName listener, int nodeId) {
        this.client = client;
        this.listener = listener;
        this.nodeId = nodeId;
    }

    /** Passes a request to the client, unless it is the resignation of an unknown leader. */
    public CompletionStage<ApiMessage> handle(RaftRequest.Inbound request) {
        if (request.data() instanceof EndQuorumEpochRequestData resignation
                && resignation.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(this::namesUnknownLeader)) {
            return CompletableFuture.completedStage(
                    new EndQuorumEpochResponseData().setErrorCode(Errors.BROKER_NOT_AVAILABLE.code()));
        }
        return client.handle(request).thenApply(RaftResponse.Outbound::data);
    }

    /** A leader that has just removed itself from the voters is still known to its followers. */
    private boolean namesUnknownLeader(EndQuorumEpochRequestData.PartitionData resignation) {
        var followed = client.leaderAndEpoch();
        return isUnknown(resignation.leaderId())
                && !(followed.isLeader(resignation.leaderId()) && followed.epoch() == resignation.leaderEpoch());
    }

    /** Returns a view of the store without an unknown leader. Raft's safety only depends on the epoch and the vote. */
    public QuorumStateStore guard(QuorumStateStore store) {
        return new QuorumStateStore() {
            @Override
            public Optional<ElectionState> readElectionState() {
                return store.readElectionState()
                        .map(state -> state.hasLeader() && isUnknown(state.leaderId()) ? withoutLeader(state) : state);
            }

            @Override
            public void writeElectionState(ElectionState state, KRaftVersion version) {
                store.writeElectionState(state, version);
            }

            @Override
            public Path path() {
                return store.path();
            }

            @Override
            public void clear() {
                store.clear();
            }
        };
    }

    /** The client takes the voters from its log, and not from this state. */
    private static ElectionState withoutLeader(ElectionState state) {
        return state.hasVoted()
                ? ElectionState.withVotedCandidate(state.epoch(), state.votedKey(), Set.of())
                : ElectionState.withUnknownLeader(state.epoch(), Set.of());
    }

    private boolean isUnknown(int leaderId) {
        return leaderId != nodeId && client.voterNode(leaderId, listener).isEmpty();
    }
}
