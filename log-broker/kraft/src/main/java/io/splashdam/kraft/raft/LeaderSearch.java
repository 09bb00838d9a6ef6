package io.splashdam.kraft.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

/**
 * Includes the current voters in the search for a leader. Kafka's Raft client only asks the addresses that it was created with,
 * so a broker would lose its cluster with the last of the voters that existed at its start. Owned by the client's thread.
 */
final class LeaderSearch implements NetworkChannel {
    private final NetworkChannel network;
    private final KnownVoters voters;
    private int attemptCount;

    LeaderSearch(NetworkChannel network, KnownVoters voters) {
        this.network = network;
        this.voters = voters;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        // The client gives negative ids to its bootstrap addresses.
        if (request.destination().id() >= 0) {
            return network.send(request);
        }
        List<Node> candidates = new ArrayList<>(voters.others());
        candidates.add(request.destination());
        Node next = candidates.get(Math.floorMod(attemptCount++, candidates.size()));
        return network.send(new RaftRequest.Outbound(
                        request.correlationId(), request.data(), next, request.createdTimeMs()))
                .thenApply(response ->
                        new RaftResponse.Inbound(response.correlationId(), response.data(), request.destination()));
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
